import { namesOfItems } from '../../../engine/text/collections.ts'
import { wordCountsWrittenToStore } from '../../../protocols/stack/layers.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { choiceField, textField } from '../../../ui/controls/actionFields.ts'
import type { ActionEntries } from '../../../ui/menus/actionEntries.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import type { CombinedSystemsViewModel } from '../model/stackViewModel.ts'
import { canSubmitJob, crashOrRecoverMachine } from '../nodeActions.ts'

/** The actions that the user can perform at any step: crash or recover a machine, read a count, and submit the job. */
export function StackActionBar({ model }: { model: CombinedSystemsViewModel }) {
  const { machines, active, frame } = model
  const machineAction = (label: string, verb: 'crash' | 'recover'): ActionEntries => {
    const options = namesOfItems(machines.filter(({ isUp }) => isUp === (verb === 'crash'))).sort()
    if (options.length === 0) return { label, isFault: true, disabled: true }
    return {
      label,
      isFault: true,
      fields: [choiceField('node', 'Machine', options, active.machine)],
      onSubmit: ({ node = '' }) => crashOrRecoverMachine(verb, node),
    }
  }
  const [word = ''] = wordCountsWrittenToStore(frame).keys()
  return (
    <ActionBar
      actions={machineAction('Crash a machine', 'crash')}
      more={[
        { label: 'Read a word count', fields: [textField('key', 'Word', word)], onSubmit: { do: 'get' } },
        machineAction('Recover a machine', 'recover'),
        { label: 'Submit the job', disabled: !canSubmitJob(model), run: () => performAction({ do: 'submit' }) },
      ]}
    />
  )
}
