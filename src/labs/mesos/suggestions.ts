import type { World } from '../../engine/kernel/world.ts'
import type { Action } from '../../engine/scenario/scenario.ts'
import type { MesosConfig } from '../../protocols/mesos/config.ts'
import type { MesosState } from '../../protocols/mesos/state.ts'
import { beatsOf } from '../../store/beats.ts'
import { perform } from '../../store/perform.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { beginAnswer } from './answer/draft.ts'
import { editConfig } from './editConfig.ts'
import { openAnswers } from './picture/answers.ts'

function keySteps() {
  const { opened } = useSession.getState()
  return opened === undefined ? [] : beatsOf(opened)
}

/** Changes the configuration and returns to the first key step. */
export function rerunWith(what: string, change: (config: MesosConfig) => MesosConfig): void {
  editConfig(what, change, keySteps()[0]?.step ?? 0)
}

/** Returns to the key step whose position is `at`, and performs the action there. */
export function performAtKeyStep(at: string, action: Action): void {
  const found = keySteps().find(({ beat }) => beat.at === at)
  if (found === undefined) return
  usePlayer.getState().seek(found.step)
  perform(action)
}

/** Opens the answer sheet for the first offer that waits for the user. */
export function answerOpenOffer(): void {
  const frame = useSession.getState().opened?.frame
  const [answer] = frame === undefined ? [] : openAnswers(frame as World<MesosState>)
  if (answer !== undefined) beginAnswer(answer)
}
