import type { RunReadings } from './reading.ts'

const nodeOf = ({ nodes }, id: number) => nodes.find((node) => node.id === id)
const pointsTo = (from: number, to: number) => (run) => nodeOf(run, from).successor === to
const readOf = ({ operations }, key: number) => operations.find((operation) => operation.key === key)
const isStored = ({ nodes }, key: number) => nodes.some(({ alive, keys }) => alive && key in keys)
const lookupsFrom15 = ({ operations }) => operations.filter(({ from, owner }) => from === 15 && owner !== null)
const countCrashed = (run) => [8, 15, 20, 32, 35].filter((id) => !nodeOf(run, id).alive).length

/** Follows the first running node in each successor list, and counts the cycles. */
function countRings(run): number {
  const running = run.nodes.filter(({ alive }) => alive)
  const next = (node) =>
    (node?.successors ?? [node?.successor]).map((id) => running.find((one) => one.id === id)).find(Boolean)
  const lowestOfRing = (node) => {
    const path = [node]
    while (path.length <= running.length) path.push(next(path.at(-1)))
    return path.lastIndexOf(node) > 0 ? Math.min(...path.map(({ id }) => id)) : []
  }
  return new Set(running.flatMap(lowestOfRing)).size
}

export const CHORD_READINGS: RunReadings = {
  'task-link-two-new-nodes': {
    goals: {
      'The successor of node 25 is node 31.': pointsTo(25, 31),
      'The successor of node 31 is node 37.': pointsTo(31, 37),
    },
    headline: pointsTo(37, 42),
  },
  'task-lose-one-key': {
    goals: {
      'The read of key 26 finds no value.': (run) => readOf(run, 26)?.value === null,
      'The reads of keys 17 and 44 find their values.': (run) => readOf(run, 17)?.value && readOf(run, 44)?.value,
    },
    headline: (run) => isStored(run, 17) && !isStored(run, 26) && isStored(run, 44),
  },
  'task-2c28e7': {
    goals: {
      'A lookup from node 15 takes 1 hop.': (run) => lookupsFrom15(run).some(({ path }) => path.length === 2),
      'A lookup from node 15 passes through node 44, but does not end there.': (run) =>
        lookupsFrom15(run).some(({ path }) => path.slice(0, -1).includes(44)),
    },
  },
  'task-zkr998': { goals: { 'The lookup takes 8 hops.': ({ operations }) => operations[0].path.length === 9 } },
  'task-k5pyhv': {
    goals: {
      'The read finds key 48 on node 50.': (run) => readOf(run, 48)?.value && readOf(run, 48).path.at(-1) === 50,
    },
  },
  'task-12endtl': {
    goals: { 'Node 48 points to node 53.': pointsTo(48, 53), 'Node 44 points to node 48.': pointsTo(44, 48) },
    headline: ({ nodes }) => nodes.every(({ successor }, i) => successor === nodes[(i + 1) % nodes.length].id),
  },
  'task-evusy5': {
    goals: {
      'Four of these nodes are down before the lookup starts.': (run) =>
        countCrashed(run.findState((state) => readOf(state, 41)) ?? run) === 4,
      'The lookup reaches node 44.': (run) => readOf(run, 41)?.path.at(-1) === 44,
    },
  },
  'chord-challenge-no-ring': {
    goals: {
      'Node 10 has become the predecessor of node 12': (run) =>
        run.findState((state) => nodeOf(state, 12)?.predecessor === 10),
      'No ring remains': (run) => countRings(run) === 0,
    },
  },
  'chord-challenge-passed-over': {
    goals: {
      'lookup(48) ends at node 58': (run) => readOf(run, 48)?.path.at(-1) === 58,
      'The predecessor of node 58 is node 50': (run) => nodeOf(run, 58).predecessor === 50,
    },
  },
  'chord-challenge-two-copies': {
    goals: {
      'get(14) finds no value': (run) => readOf(run, 14)?.value === null,
      'There is still exactly one ring': (run) => countRings(run) === 1,
    },
    headline: (run) => !isStored(run, 14),
  },
  'chord-challenge-unheard': {
    goals: { 'The predecessor of node 58 is still node 44': (run) => nodeOf(run, 58).predecessor === 44 },
    headline: (run) => !run.findState((state) => nodeOf(state, 58).predecessor === 50),
  },
}
