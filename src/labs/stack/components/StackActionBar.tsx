import { namesOfItems } from '../../../engine/text/collections.ts'
import { wordCountsWrittenToStore } from '../../../protocols/stack/layers.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField, textField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { FaultActions } from '../../../ui/controls/FaultActions.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import { canSubmitJob, crashOrRecoverMachine } from '../nodeActions.ts'

/** The actions that the user can perform at any step: crash or recover a machine, read a count, and submit the job. */
export function StackActionBar({ model }: { model: CombinedSystemsViewModel }) {
  const { machines, active, frame } = model
  const machineAction = (label: string, verb: 'crash' | 'recover') => {
    const options = namesOfItems(machines.filter(({ isUp }) => isUp === (verb === 'crash'))).sort()
    if (options.length === 0) return <Button disabled>{label}</Button>
    return (
      <ActionForm
        label={label}
        fields={[choiceField('node', 'Machine', options, active.machine)]}
        onSubmit={({ node = '' }) => crashOrRecoverMachine(verb, node)}
      />
    )
  }
  const [word = ''] = wordCountsWrittenToStore(frame).keys()
  return (
    <ActionBar>
      <FaultActions>{machineAction('Crash a machine', 'crash')}</FaultActions>
      <MoreActionsMenu>
        <ActionForm label="Read a word count" fields={[textField('key', 'Word', word)]} onSubmit={{ do: 'get' }} />
        <FaultActions>{machineAction('Recover a machine', 'recover')}</FaultActions>
        <Button disabled={!canSubmitJob(model)} onClick={() => performAction({ do: 'submit' })}>
          Submit the job
        </Button>
      </MoreActionsMenu>
    </ActionBar>
  )
}
