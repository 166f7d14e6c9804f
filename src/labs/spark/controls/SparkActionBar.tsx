import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { sparkExecutorNames, withoutCacheCalls } from '../../../protocols/spark/config.ts'
import { SPARK_DRIVER_ADDRESS, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useChosenNode } from '../../../store/view.ts'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import type { ActionEntries, CommandEntry } from '../../../ui/menus/actionEntries.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createPartitionEntry } from '../../../ui/stage/faultEntries.ts'
import { withChangedSparkConfig } from '../editor/editedSparkScenario.ts'
import { ProgramEditorButton, useProgramToOpenInEditor } from '../editor/ProgramEditorButton.tsx'
import type { SparkRun } from '../typedRun.ts'
import { editSparkScenario, useSparkRun } from '../typedRun.ts'

const EDIT_LABEL = 'Edit the program'

/**
 * Pairs of built-in scenarios that differ only in `cache()`. The button opens the other scenario instead of editing the
 * program, because that scenario has its own key steps.
 */
const COUNTERPARTS: Readonly<Record<string, string>> = {
  'spark-pagerank': 'spark-pagerank-no-cache',
  'spark-pagerank-no-cache': 'spark-pagerank',
}

/** Returns the button that removes `cache()` from the program or puts it back, if the program allows either. */
function createCacheToggleAction(opened: SparkRun): CommandEntry | undefined {
  const { lab, config } = opened.scenario
  const { program, recording } = config
  // A changed Python program would have to run again, which only the editor does.
  if (recording !== undefined) return undefined
  const uncached = withoutCacheCalls(program)
  const label = uncached === program ? 'Add cache()' : 'Remove cache()'
  const counterpart = COUNTERPARTS[opened.source.builtIn ?? '']
  if (counterpart !== undefined) return { label, run: () => location.assign(`#/${lab}/${counterpart}`) }
  const lesson = getCachedBuiltInScenario<SparkConfig>(builtInScenarioNameOf(opened))
  const original = lesson?.lab === lab ? lesson.config.program : program
  const next = uncached === program && withoutCacheCalls(original) === program ? original : uncached
  if (next === program) return undefined
  return {
    label,
    run: () => editSparkScenario('the program', (old) => withChangedSparkConfig(old, { program: next }), 0),
  }
}

/** The buttons beside the narration. They inject a fault at the current step, or change the program. */
export function SparkActionBar() {
  const run = useSparkRun()
  const selected = useChosenNode()
  if (run === undefined) return null
  const { frame, scenario } = run
  const { config } = scenario
  const executors = sparkExecutorNames(config)
  const createExecutorForm = (label: string, action: string, status: 'up' | 'crashed'): ActionEntries => {
    const names = executors.filter((name) => frame.status(name) === status)
    if (names.length === 0) return { label, isFault: true, disabled: true }
    const fields = [choiceField('node', 'Executor', names, selected)]
    return { label, isFault: true, fields, onSubmit: { do: action } }
  }
  const isEditable = scenario.goal === undefined
  const cacheSwitch = isEditable ? createCacheToggleAction(run) : undefined
  const { status } = sparkDriverOf(frame)
  return (
    <ActionBar
      primary={
        isEditable && {
          label: EDIT_LABEL,
          element: <ProgramEditorButton label={EDIT_LABEL} />,
          run: () => useProgramToOpenInEditor.setState(config.program),
        }
      }
      actions={[createExecutorForm('Crash', 'crash', 'up'), cacheSwitch]}
      more={[
        createExecutorForm('Recover an executor', 'recover', 'crashed'),
        createPartitionEntry(frame, executors.slice(0, 1), { prompt: 'Nodes on one side of the network partition' }),
        {
          label: status === 'idle' ? 'Run the program' : 'Run the program again',
          disabled: status === 'running' || !isNodeUp(frame, SPARK_DRIVER_ADDRESS),
          run: () => performAction({ do: 'submit' }),
        },
      ]}
    />
  )
}
