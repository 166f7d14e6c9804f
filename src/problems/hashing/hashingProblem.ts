import { sum } from 'd3-array'
import { namesOfItems } from '../../engine/text/collections.ts'
import {
  formatHashRingServers,
  formatKeysWithHashes,
  HASHING_EXERCISE_LIMITS,
  type HashingExercise,
  parseAddedServer,
  parseHashedKeys,
  parseHashRingServers,
  parseRemovedServer,
} from '../../protocols/dht/hashRingInput.ts'
import { clockwiseIdDistance, lastNodeBefore } from '../chord/ring.ts'
import type { ExerciseDefinition, ProblemFieldTexts, SolvedProblem } from '../definition.ts'
import { expectPercentage, type ProblemPart } from '../problem.ts'
import { drawHashingExercise } from './hashingFigure.ts'
import { createHashingExerciseScenario } from './hashingScenario.ts'
import { describeAddedOrRemovedServer, describeHashingExerciseAnswer } from './hashingText.ts'
import { type HashingExerciseAnswer, solveHashingExercise, sortedServerPositions } from './solveHashing.ts'

export interface HashingTables extends HashingExerciseAnswer {
  readonly hasRun: boolean
}

const HINT = 'A key belongs to the first position at or after its hash, going clockwise.'

/** Asks for the server of each key, and for the share of all keys that moves when a server is added or removed. */
export const consistentHashingExercise: ExerciseDefinition<HashingExercise> = {
  fields: {
    size: { label: 'Ring size', width: 110 },
    servers: { label: 'Servers and positions, or “10 servers”', width: 290 },
    keys: { label: 'Hashes of the keys' },
    added: { label: 'Server to add (optional)', width: 170, refersTo: 'servers' },
    removed: { label: 'Server to remove (optional)', width: 190 },
  },
  // Stored lectures whose screens have no values show this example.
  example: {
    size: '100',
    servers: 'A: 10, 55; B: 25, 70; C: 45, 90',
    keys: '5, 18, 31, 42, 59, 62, 77, 97',
    added: 'D: 35, 80',
    removed: '',
  },
  propose: ({ removed }): ProblemFieldTexts => (removed?.trim() ? { added: '' } : {}),
  parse(fields) {
    const size = fields.integer('size', 2, HASHING_EXERCISE_LIMITS.size)
    const servers = fields.read('servers', (text) => parseHashRingServers(text, size))
    const keys = fields.read('keys', (text) => parseHashedKeys(text, size))
    const ring = { size, servers, keys }
    const [isAdded, isRemoved] = [fields.texts.added?.trim(), fields.texts.removed?.trim()]
    if (isAdded && isRemoved) fields.refuse('removed', 'Add a server or remove a server, but not both.')
    if (isAdded) return { ...ring, added: fields.read('added', (text) => parseAddedServer(text, ring)) }
    if (!isRemoved) return ring
    return { ...ring, removed: fields.read('removed', (text) => parseRemovedServer(text, servers)) }
  },
  solve,
}

function createMovedShareParts(size: number, { change, serversBefore, serversAfter }: HashingExerciseAnswer) {
  if (change === undefined) return []
  const servers = change.kind === 'add' ? serversAfter : serversBefore
  const ring = { nodes: sortedServerPositions(servers) }
  const owned = sum(change.server.positions, (to) => clockwiseIdDistance(lastNodeBefore(ring, to), to, size))
  return [
    {
      label: 'Share of all keys that move on the ring (%)',
      ...expectPercentage(owned / size),
      working: `${Number(owned.toPrecision(12))} / ${size}`,
      explanation: `Only the keys in the ranges of server ${change.server.name} move. With random positions, the expected share is 1/${servers.length}.`,
    },
    {
      label: 'Share of all keys that move with mod N (%)',
      ...expectPercentage(1 - 1 / servers.length),
      working: `1 − 1/${servers.length}`,
      explanation: `A key stays only if mod ${serversBefore.length} and mod ${serversAfter.length} choose the same server. In a large range, this is true of 1 in ${servers.length} hashes.`,
    },
  ]
}

function solve(exercise: HashingExercise): SolvedProblem {
  const { size, servers, keys } = exercise
  const answer = solveHashingExercise(exercise)
  const change = describeAddedOrRemovedServer(answer)
  const ownerParts = answer.rows.map(
    ({ key, name, after }): ProblemPart => ({
      label: `Server of key ${name ?? key}`,
      input: { kind: 'choice', options: namesOfItems(answer.serversAfter) },
      expected: after.ringServer,
      explanation: `The first position at or after hash ${key} is ${after.position}, which belongs to server ${after.ringServer}.`,
      at: change ? 'end' : `read-${key}`,
    }),
  )
  const headline = change
    ? `${change}. Find the server of each key afterward, and the share of all keys that move.`
    : 'Find the server of each key.'
  const rules = change
    ? `${HINT} Hashes are uniformly distributed. For mod N, assume a very large range of hashes. Round to 3 significant digits.`
    : HINT
  const scenario = createHashingExerciseScenario(exercise, answer)
  return {
    headline,
    rules,
    hints: [HINT],
    prompt: `A ring of size ${size} has the servers ${formatHashRingServers(answer.change?.kind === 'add' ? answer.serversAfter : servers)}. The keys have the hashes ${formatKeysWithHashes(keys)}. ${headline} ${rules}`,
    given: exercise,
    answer,
    scenario,
    partsTitle: 'Servers of the keys',
    parts: [...ownerParts, ...createMovedShareParts(size, answer)],
    worked: {
      headline: describeHashingExerciseAnswer(answer),
      results: {
        ring: { moved: answer.movedOnRing.length },
        modulo: { moved: answer.movedByModulo.length },
        keys: answer.rows.map(({ key, after }) => ({ id: key, server: after.ringServer })),
      },
      tables: { ...answer, hasRun: scenario !== undefined } satisfies HashingTables,
    },
    // The keys are drawn only with the solution, because their positions would reveal their servers.
    draw: (submitted) => drawHashingExercise(size, submitted ? answer : { ...answer, rows: [], movedOnRing: [] }),
  }
}
