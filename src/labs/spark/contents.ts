import type { LabContentsDefinition } from '../lab.ts'

export const sparkContents: LabContentsDefinition = {
  pages: [],
  blankScenario: 'spark-new',
}
