import type { LabContentsDefinition } from '../lab.ts'

export const combinedSystemsContents: LabContentsDefinition = {
  pages: [],
  blankScenario: 'stack-new',
}
