import {
  startTiersLoadTest,
  type TiersLoadTestConfig,
  type TiersLoadTestStats,
} from '../../../experiments/tiers/crowd.ts'

export interface Played {
  readonly state: 'stopped' | 'playing' | 'done' | 'failed'
  readonly tallies: readonly TiersLoadTestStats[]
}

/** Runs several load tests together, and yields their results so far after each slice of real time. */
export function* newsOf(crowds: readonly TiersLoadTestConfig[], turn_ms: number): Generator<Played, undefined> {
  const playing = crowds.map(startTiersLoadTest)
  const tallies = () => playing.map((one) => one.tally())
  let told = performance.now()
  while (playing.filter((one) => one.next()).length > 0) {
    if (performance.now() - told < turn_ms) continue
    yield { state: 'playing', tallies: tallies() }
    told = performance.now()
  }
  yield { state: 'done', tallies: tallies() }
}
