import { describe, expect, test } from 'vitest'
import { selectMovesOfHdfs, selectMovesOfJob } from '../../../src/labs/mapreduce/model/mainMoves.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { selectMessageRounds } from '../../../src/store/player/mainMoves.ts'
import { scheduleMoves } from '../../../src/store/player/moveSchedule.ts'
import { publicScenario, recorded } from '../../support/scenarios.ts'

function runOf(name) {
  const scenario = publicScenario(name)
  return { scenario, recording: recorded(getLoadedProtocol(scenario.lab), scenario) }
}

function schedule(recording, from, to, select = selectMessageRounds) {
  const moves = select(recording.steps.slice(from, to), recording)
  return scheduleMoves(recording, moves, { from, to, maxMove_ms: 600 })
}

/** Returns the messages that arrive in each round. */
const arrivalsOf = (recording, moves) =>
  moves
    .filter(({ phase }) => phase === 'landing')
    .map(({ arriving }) => [...arriving].map((id) => recording.message(id)))

describe('the moves between key steps', () => {
  test('the requests of a quorum read travel together, and then the responses', () => {
    const { recording } = runOf('quorum-put-k14')
    const rounds = arrivalsOf(recording, schedule(recording, 8, 13))
    expect(rounds.map((round) => round.map(({ from, to }) => `${from} to ${to}`))).toEqual([
      ['reader to N1', 'reader to N3'],
      ['N1 to reader', 'N3 to reader'],
    ])
  })

  test('the columns of a job fold first, and then every shuffled partition travels to its reducer', () => {
    const run = runOf('mapreduce-word-count')
    const isPiece = ({ message }) => message.kind === 'piece'
    const moves = schedule(run.recording, 120, 141, selectMovesOfJob(run, { nodes: false, shuffle: false }))
    expect(moves[0]).toMatchObject({ step: 120, departing: new Set(), arriving: new Set() })
    const pieces = run.recording.messages.filter(isPiece)
    expect(pieces).toHaveLength(8)
    expect(arrivalsOf(run.recording, moves).flat().filter(isPiece)).toEqual(pieces)
  })

  test('all requests of a large fan-out leave their sender', () => {
    const { recording } = runOf('tiers-hundred')
    expect(schedule(recording, 0, 3).at(-1).departing.size).toBe(100)
  })

  test('an HDFS block does not pause in its pipeline', () => {
    const { recording } = runOf('mapreduce-hdfs-write')
    const phases = schedule(recording, 14, 17, selectMovesOfHdfs).map(({ phase }) => phase)
    expect(phases).toEqual(['landing', 'landing', 'landing', 'settingOut'])
  })

  test('a dropped message never reaches its receiver', () => {
    const { recording } = runOf('chord-lost-notify')
    const lost = recording.messages.find((record) => record.lost)
    const moves = schedule(recording, lost.sentStep - 2, lost.endStep + 2)
    expect(arrivalsOf(recording, moves).flat().length).toBeGreaterThan(0)
    expect(arrivalsOf(recording, moves).flat()).not.toContain(lost)
  })

  test.each(['chord-join-50', 'quorum-sloppy', 'raft-election', 'threads-counter'])(
    'between any two steps of %s, at most six moves go forward, and no message leaves twice',
    { tags: ['slow'] },
    (name) => {
      const { recording } = runOf(name)
      const length = Math.min(30, recording.length)
      for (let from = 0; from < length; from++)
        for (let to = from + 1; to <= length; to++) {
          const moves = schedule(recording, from, to)
          const steps = [from, ...moves.flatMap(({ step, reachedStep }) => [step, reachedStep]), to]
          const departures = moves.flatMap(({ phase, departing }) => (phase === 'changing' ? [] : [...departing]))
          expect(moves.length).toBeLessThanOrEqual(6)
          expect(steps).toEqual(steps.toSorted((a, b) => a - b))
          expect(new Set(departures).size).toBe(departures.length)
        }
    },
  )
})
