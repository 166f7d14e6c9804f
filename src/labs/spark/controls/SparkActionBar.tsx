import { isNodeUp } from '../../../engine/kernel/world.ts'
import { sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { SPARK_DRIVER_ADDRESS, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { useChosenNode } from '../../../store/view.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar, NetworkPartitionForm } from '../../../ui/stage/ActionBar.tsx'
import { ProgramEditorButton } from '../editor/ProgramEditorButton.tsx'
import { useSparkRun } from '../typedRun.ts'
import { createCacheToggleAction } from './cacheSwitch.ts'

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
      {renderExecutorForm('Crash', 'crash', 'up')}
      {cacheSwitch && <Button onClick={() => cacheSwitch.run()}>{cacheSwitch.label}</Button>}
      <MoreActionsMenu>
        {renderExecutorForm('Recover an executor', 'recover', 'crashed')}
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
