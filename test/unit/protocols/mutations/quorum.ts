import { type MutationCase, scenarioOf, violatedInSearch } from './support.ts'

const put = (client: string, value: string) => ({ do: 'put', client, key: 'k', value })
const get = (client: string) => ({ do: 'get', client, key: 'k' })
const oneClient = [put('alice', 'new'), get('alice')]
const threeClients = [put('writer', 'new'), get('alice'), get('bob')]

export const quorumCases: readonly MutationCase[] = [
  ['put.wait=oneLess', 'none', oneClient, 'FreshReads', 8],
  ['get.wait=oneLess', 'none', oneClient, 'FreshReads', 8],
  ['get.return=first', 'none', oneClient, 'FreshReads', 10],
  ['get.repair', 'writeBack', threeClients, 'Linearizable', 12],
  ['get.acks', 'writeBack', threeClients, 'Linearizable', 12],
  ['write.if', 'none', [put('alice', 'old'), ...oneClient], 'FreshReads', 16],
].map(([mutation, read, actions, property, depth]) => {
  const scenario = scenarioOf('quorum', { nodes: ['N1', 'N2', 'N3'], n: 3, w: 2, r: 2, read }, actions)
  // The complete search with write-back is in modelCheckProtocols.test.ts.
  const intact = read === 'none' ? 'holds' : undefined
  return { ...violatedInSearch(mutation, scenario, property, depth), intact }
})
