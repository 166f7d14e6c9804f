import type { LabContents } from '../lab.ts'

export const wholeStackLabContents: LabContents = {
  scenarios: [
    { name: 'stack-word-count', title: 'Word count through all layers', keywords: 'together hadoop rose' },
    {
      name: 'stack-machine-dies',
      title: 'A machine crashes during the job',
      keywords: 'failure detection repair dies',
    },
    {
      name: 'stack-replica-dies',
      title: 'A machine crashes after the job',
      keywords: 'failure replica owner dies results',
    },
  ],
  pages: [],
  blankScenario: 'stack-new',
}
