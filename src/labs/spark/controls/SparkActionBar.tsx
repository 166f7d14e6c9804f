import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { sparkExecutorNames, withoutCacheCalls } from '../../../protocols/spark/config.ts'
import { SPARK_DRIVER_ADDRESS, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import { builtInScenarioNameOf } from '../../../store/session/openRun.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useChosenNode } from '../../../store/view.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { FaultActions } from '../../../ui/controls/FaultActions.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar, NetworkPartitionForm } from '../../../ui/stage/ActionBar.tsx'
import { withChangedSparkConfig } from '../editor/editedSparkScenario.ts'
import { ProgramEditorButton } from '../editor/ProgramEditorButton.tsx'
import type { SparkRun } from '../typedRun.ts'
import { editSparkScenario, useSparkRun } from '../typedRun.ts'

/**
 * Pairs of built-in scenarios that differ only in `cache()`. The button opens the other scenario instead of editing the
 * program, because that scenario has its own key steps.
 */
const COUNTERPARTS: Readonly<Record<string, string>> = {
  'spark-pagerank': 'spark-pagerank-no-cache',
  'spark-pagerank-no-cache': 'spark-pagerank',
}

/** Returns the button that removes `cache()` from the program or puts it back, if the program allows either. */
function createCacheToggleAction(opened: SparkRun): { readonly label: string; run(): void } | undefined {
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
  const renderExecutorForm = (label: string, action: string, status: 'up' | 'crashed') => {
    const names = executors.filter((name) => frame.status(name) === status)
    if (names.length === 0) return <Button disabled>{label}</Button>
    const fields = [choiceField('node', 'Executor', names, selected)]
    return <ActionForm label={label} fields={fields} onSubmit={{ do: action }} />
  }
  const isEditable = scenario.goal === undefined
  const cacheSwitch = isEditable ? createCacheToggleAction(run) : undefined
  const { status } = sparkDriverOf(frame)
  return (
    <ActionBar primaryActions={isEditable && <ProgramEditorButton label="Edit the program" />}>
      <FaultActions>{renderExecutorForm('Crash', 'crash', 'up')}</FaultActions>
      {cacheSwitch && <Button onClick={() => cacheSwitch.run()}>{cacheSwitch.label}</Button>}
      <MoreActionsMenu>
        <FaultActions>{renderExecutorForm('Recover an executor', 'recover', 'crashed')}</FaultActions>
        <NetworkPartitionForm
          world={frame}
          prompt="Nodes on one side of the network partition"
          initialSide={executors.slice(0, 1)}
        />
        <Button
          disabled={status === 'running' || !isNodeUp(frame, SPARK_DRIVER_ADDRESS)}
          onClick={() => performAction({ do: 'submit' })}
        >
          {status === 'idle' ? 'Run the program' : 'Run the program again'}
        </Button>
      </MoreActionsMenu>
    </ActionBar>
  )
}
