import { writtenWordCounts } from '../../../protocols/stack/layers.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { useExclusiveOpen } from '../../../ui/menus/useExclusiveOpen.ts'
import { PhoneViewMenu } from '../../../ui/stage/ViewMenu.tsx'
import type { StackViewModel } from '../model/stackViewModel.ts'
import { canSubmitStackJob, crashOrRecoverMachine } from '../nodeActions.ts'
import styles from '../panes/panes.module.css'
import { STACK_VIEW_OPTIONS } from '../viewOptions.ts'

/** The actions that the user can perform at any step: crash or recover a machine, read a count, and submit the job. */
export function StackActions({ picture }: { picture: StackViewModel }) {
  const { machines, active, frame } = picture
  const opening = useExclusiveOpen()
  const machineAction = (label: string, verb: 'crash' | 'recover') => {
    const options = machines
      .filter(({ isUp }) => isUp === (verb === 'crash'))
      .map(({ name }) => name)
      .sort()
    const initial = options.find((name) => name === active.machine) ?? options[0]
    if (initial === undefined) return <Button disabled>{label}</Button>
    return (
      <ActionForm
        label={label}
        fields={[{ name: 'node', label: 'Machine', kind: 'choice', options, initial }]}
        onSubmit={({ node = initial }) => crashOrRecoverMachine(verb, node)}
        {...opening(label)}
      />
    )
  }
  const [word = ''] = writtenWordCounts(frame).keys()
  return (
    <div className={styles.actions}>
      {machineAction('Crash a machine', 'crash')}
      <MoreActionsMenu>
        <ActionForm
          label="Read a word count"
          fields={[{ name: 'key', label: 'Word', kind: 'text', initial: word }]}
          onSubmit={({ key }) => performAction({ do: 'get', key })}
          {...opening('get')}
        />
        {machineAction('Recover a machine', 'recover')}
        <Button disabled={!canSubmitStackJob(picture)} onClick={() => performAction({ do: 'submit' })}>
          Submit the job
        </Button>
      </MoreActionsMenu>
      <PhoneViewMenu layers={STACK_VIEW_OPTIONS} />
    </div>
  )
}
