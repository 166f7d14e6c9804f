import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { scenariosWithGeneratedKeySteps } from '../../../store/loading/builtInScenarios.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { whenRecorded } from '../../../store/player/steppingMode.ts'
import { producesSameRun } from '../../../store/session/editDescription.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { builtInNameOf, type OpenRun } from '../../../store/session/openRun.ts'
import { formatSizeNames, MAX_SLIDER_N } from '../actions/scenarioEdits.ts'
import { buildSliderScenario, QUORUM_SLIDER_SCENARIO, sliderSetupEndStep } from './sliderScenario.ts'
import type { QuorumSizes } from './worstCase.ts'

scenariosWithGeneratedKeySteps.add(QUORUM_SLIDER_SCENARIO)

/** Whether the open run is the worst case for its sizes. Any other edit or any user action makes this false. */
export function isQuorumSliderRun(opened: OpenRun): boolean {
  const { scenario, branch } = opened
  if (builtInNameOf(opened) !== QUORUM_SLIDER_SCENARIO || branch !== 0) return false
  const config = scenario.config as QuorumConfig
  return config.n <= MAX_SLIDER_N && producesSameRun(scenario, buildSliderScenario(config))
}

/**
 * Replaces the open slider run with the run for other sizes. W and R are lowered to N if necessary.
 *
 * @param cursor The step to show. By default, the step number does not change.
 */
export function setSliderSizes(change: Partial<QuorumSizes>, cursor?: number): void {
  editScenario(
    formatSizeNames(change),
    (old) => {
      const { n, w, r } = { ...(old.config as QuorumConfig), ...change }
      const { config, actions, beats = [] } = buildSliderScenario({ n, w: Math.min(w, n), r: Math.min(r, n) })
      return { ...old, config, actions, beats }
    },
    cursor,
  )
}

/** Plays the write and the read of the open slider run, one message at a time. */
export function watchSliderRun(): void {
  void whenRecorded(({ scenario }) => {
    const { setSteppingMode, seek, play } = usePlayer.getState()
    setSteppingMode('events')
    seek(sliderSetupEndStep((scenario.config as QuorumConfig).n))
    play()
  })
}
