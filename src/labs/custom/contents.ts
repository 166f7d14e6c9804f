import type { LabContentsDefinition } from '../lab.ts'

export const customProtocolLabContents: LabContentsDefinition = {
  pages: [],
  blankScenario: 'custom-new',
}
