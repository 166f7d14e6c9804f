import type { LabContentsDefinition } from '../lab.ts'

export const combinedSystemsContents: LabContentsDefinition = {
  scenarioGroups: {
    '': ['stack-word-count', 'stack-machine-dies', 'stack-replica-dies'],
  },
  pages: [],
  blankScenario: 'stack-new',
}
