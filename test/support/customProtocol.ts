import { type Document, read } from './scenarios.ts'

/** Builds a scenario document for a module with the nodes A and B. `members` may override `nodes` and `init`. */
export const customDocument = (members: string, fields: Document = {}): Document => ({
  schema: 'clusterscope/1',
  lab: 'custom',
  title: 'a test',
  config: { source: `export default { nodes: ['A', 'B'], init: () => ({ log: [] }),\n${members}\n}` },
  actions: [],
  ...fields,
})

export const customScenario = (members: string, fields?: Document) => read(customDocument(members, fields))
