import type { Address } from '../../engine/kernel/role.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { findByName } from '../../engine/text/collections.ts'
import { ConfiguredThreadProgram, threadProgramSetupOf } from '../../protocols/threads/code.ts'
import type { ThreadsScenario } from '../../protocols/threads/config.ts'
import type { ThreadsSnapshot } from '../../protocols/threads/snapshot.ts'
import { jumpToStep } from '../../store/player/player.ts'
import { performAction } from '../../store/session/performAction.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { findStepThatFinishesCodeLine } from './model/threadsViewModel.ts'
import { editThreadsScenario } from './typedRun.ts'

/**
 * Performs an action when the current line of code has finished, and then shows the action's result. If some threads
 * have not started yet, the action is performed after they have started.
 */
function performBetweenLines(action: ScenarioAction): boolean {
  const opened = getRunOfMainSession()
  if (opened === undefined) return false
  const { recording, cursor, scenario } = opened
  const started = ConfiguredThreadProgram.of(threadProgramSetupOf(scenario as ThreadsScenario)).threads.length
  const at_step = findStepThatFinishesCodeLine(recording, Math.max(started, cursor))
  jumpToStep(at_step)
  if (!performAction({ ...action, at_step })) return false
  // The action creates a new run, which is recorded in the background. Wait until the recording is complete, and then
  // go to the action's result.
  const show = () => {
    const now = getRunOfMainSession()
    if (now?.isRecording) return
    stop()
    if (now !== undefined)
      mainSession.getState().goTo(findStepThatFinishesCodeLine(now.recording, now.recording.stopAfter(at_step)))
  }
  const stop = mainSession.subscribe(show)
  show()
  return true
}

export const runNextLineOfThread = (node: string): boolean => performBetweenLines({ do: 'run', node })

export const scheduleThreadsRandomly = (): boolean => performBetweenLines({ do: 'chance' })

/** Reruns the scenario so that the threads take turns in the given order, and goes back to the start. */
export function rerunWithInterleaving(order: readonly Address[]): void {
  // Presenter mode shows the list of interleavings only at the end of a run. Turn the list on explicitly, so that it
  // stays visible after the jump to the start.
  mainView.getState().setToggle('orders', true)
  editThreadsScenario('the interleaving', (old) => ({ ...old, actions: order.map((node) => ({ do: 'run', node })) }), 0)
}

export function buildThreadMenu({ threads }: ThreadsSnapshot, name: string): MenuItem[] {
  const phase = findByName(threads, name)?.phase
  return [
    {
      label: `Run thread ${name}`,
      hint: 'The thread runs one line. Then you choose again.',
      disabled: phase !== 'ready',
      isPrimary: true,
      action: { do: 'run', node: name },
      run: () => runNextLineOfThread(name),
    },
    {
      label: 'Kill thread',
      hint: 'The thread stops and never releases its locks',
      disabled: phase === 'done' || phase === 'killed',
      isPrimary: true,
      action: { do: 'crash', node: name },
      run: () => performBetweenLines({ do: 'crash', node: name }),
    },
  ]
}
