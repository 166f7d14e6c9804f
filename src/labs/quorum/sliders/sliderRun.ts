import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import { quorumPairWithLeastOverlap, type WriteAndReadQuorumPair } from '../../../experiments/quorum/quorumPair.ts'
import {
  buildQuorumSliderScenario,
  findChosenQuorums,
  lastStepOfInitialWrite,
  QUORUM_SLIDER_SCENARIO_NAME,
} from '../../../experiments/quorum/sliders/sliderScenario.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { producesSameRun } from '../../../narration/story/editDescription.ts'
import type { QuorumScenario } from '../../../protocols/quorum/config.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../../store/player/steppingMode.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../../store/session/session.ts'
import { pushCurrentUrl } from '../../../store/url/historyEntry.ts'
import { flushUrlState } from '../../../ui/page/useUrlState.ts'
import { formatChangedQuorumParameters, MAX_REPLICAS_ON_SLIDER } from '../actions/scenarioEdits.ts'
import { scenarioUrlForQuorumPair } from '../pages/explore/pairScenario.ts'
import type { QuorumRun } from '../typedRun.ts'
import { editQuorumScenario } from '../typedRun.ts'
import { resizeQuorums } from './quorumChoice.ts'

/**
 * Whether the open run is one that the sliders create, with the worst case or the quorums that the user chose. The
 * result is false after any other edit or any user action.
 */
export function isQuorumSliderRun(opened: QuorumRun): boolean {
  const { scenario, branch } = opened
  const { config } = scenario
  if (builtInScenarioNameOf(opened) !== QUORUM_SLIDER_SCENARIO_NAME || branch !== 0) return false
  if (config.n > MAX_REPLICAS_ON_SLIDER) return false
  const pair = findChosenQuorums(scenario)
  const hasSizes = pair.write.length === config.w && pair.read.length === config.r
  return hasSizes && producesSameRun(scenario, buildQuorumSliderScenario(config, pair))
}

function withSliderRun(
  old: QuorumScenario,
  sizes: ReplicaCountAndQuorumSizes,
  pair?: WriteAndReadQuorumPair,
): Scenario {
  const { config, actions, beats = [] } = buildQuorumSliderScenario(sizes, pair)
  return { ...old, config, actions, beats }
}

function changeSizes(
  old: ReplicaCountAndQuorumSizes,
  change: Partial<ReplicaCountAndQuorumSizes>,
): ReplicaCountAndQuorumSizes {
  const { n, w, r } = { ...old, ...change }
  return { n, w: Math.min(w, n), r: Math.min(r, n) }
}

/** Replaces the open run with the run of other quorums of the same sizes. */
export function rerunWithChosenQuorums(pair: WriteAndReadQuorumPair): void {
  editQuorumScenario('the quorums', (old) => withSliderRun(old, old.config, pair), 0)
}

/**
 * Replaces the open run with the worst-case run for other quorum sizes. W and R are lowered to N if necessary.
 *
 * @param cursor The step to show. By default, the step number does not change.
 */
export function rerunWorstCaseWithQuorumSizes(change: Partial<ReplicaCountAndQuorumSizes>, cursor?: number): void {
  editQuorumScenario(
    formatChangedQuorumParameters(change),
    (old) => withSliderRun(old, changeSizes(old.config, change)),
    cursor,
  )
}

/** Changes the sizes, and keeps a quorum whose size stays the same. */
export function rerunWithResizedQuorums(change: Partial<ReplicaCountAndQuorumSizes>): void {
  editQuorumScenario(
    formatChangedQuorumParameters(change),
    (old) => {
      const sizes = changeSizes(old.config, change)
      const pair = sizes.n === old.config.n ? resizeQuorums(findChosenQuorums(old), sizes) : undefined
      return withSliderRun(old, sizes, pair)
    },
    0,
  )
}

export function openQuorumSliders(): void {
  location.hash = `#/quorum/${QUORUM_SLIDER_SCENARIO_NAME}`
}

/** Leaves the sliders and plays their run. The run looks like another page, so Back returns to the sliders. */
export function watchQuorumSliderRun(): void {
  pushCurrentUrl()
  playQuorumSliderRun()
}

/** Plays the write and the read of the sliders' run, one message at a time. */
export function playQuorumSliderRun(): void {
  void whenRunIsFullyRecorded(({ scenario }) => {
    const { setSteppingMode, seek, play } = usePlayer.getState()
    setSteppingMode('events')
    seek(lastStepOfInitialWrite((scenario as QuorumScenario).config.n))
    play()
  })
}

/** Opens the worst case as a new run, and plays it. Does nothing if the simulator cannot run that many replicas. */
export function openAndPlayWorstCase(system: QuorumSizesAndLostDisks): void {
  const url = scenarioUrlForQuorumPair(system.n, quorumPairWithLeastOverlap(system))
  if (url === undefined) return
  const previous = getRunOfMainSession()
  const unsubscribe = mainSession.subscribe(() => {
    const opened = getRunOfMainSession()
    if (opened === undefined || opened.tree === previous?.tree) return
    unsubscribe()
    // The link first sets its own step and stepping mode. If it failed to open, this run is a different one.
    if (location.hash === url) setTimeout(playQuorumSliderRun)
  })
  flushUrlState()
  location.hash = url
}
