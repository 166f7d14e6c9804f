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
import type { QuorumSizesAndLostDisks } from '../pages/explore/metrics.ts'
import { scenarioUrlForQuorumPair } from '../pages/explore/pairScenario.ts'
import { quorumPairWithLeastOverlap } from '../pages/explore/quorumPair.ts'
import type { QuorumRun } from '../typedRun.ts'
import { editQuorumScenario } from '../typedRun.ts'
import {
  buildLeastQuorumOverlapScenario,
  lastStepOfInitialWrite,
  QUORUM_SLIDER_SCENARIO_NAME,
} from './sliderScenario.ts'

/**
 * Whether the open run is the one that the N, W and R sliders create: the worst case for those sizes. The result is
 * false after any other edit or any user action.
 */
export function isWorstCaseQuorumRun(opened: QuorumRun): boolean {
  const { scenario, branch } = opened
  if (builtInScenarioNameOf(opened) !== QUORUM_SLIDER_SCENARIO_NAME || branch !== 0) return false
  const { config } = scenario
  return config.n <= MAX_REPLICAS_ON_SLIDER && producesSameRun(scenario, buildLeastQuorumOverlapScenario(config))
}

/**
 * Replaces the open run with the worst-case run for other quorum sizes. W and R are lowered to N if necessary.
 *
 * @param cursor The step to show. By default, the step number does not change.
 */
export function rerunWorstCaseWithQuorumSizes(change: Partial<ReplicaCountAndQuorumSizes>, cursor?: number): void {
  editQuorumScenario(
    formatChangedQuorumParameters(change),
    (old) => {
      const { n, w, r } = { ...old.config, ...change }
      const {
        config,
        actions,
        beats = [],
      } = buildLeastQuorumOverlapScenario({ n, w: Math.min(w, n), r: Math.min(r, n) })
      return { ...old, config, actions, beats }
    },
    cursor,
  )
}

/** Leaves the sliders and plays their run. The run looks like another page, so Back returns to the sliders. */
export function watchWorstCaseQuorumRun(): void {
  pushCurrentUrl()
  playWorstCaseQuorumRun()
}

/** Plays the write and the read of the open worst-case run, one message at a time. */
export function playWorstCaseQuorumRun(): void {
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
    if (location.hash === url) setTimeout(playWorstCaseQuorumRun)
  })
  flushUrlState()
  location.hash = url
}
