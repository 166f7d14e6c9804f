import { writtenWordCounts } from '../../protocols/stack/layers.ts'
import { performAction } from '../../store/perform.ts'
import { ActionForm } from '../../ui/ActionForm.tsx'
import { Button } from '../../ui/Button.tsx'
import { PhoneViewMenu } from '../../ui/LayerSwitches.tsx'
import { MoreActionsMenu } from '../../ui/MoreActions.tsx'
import { useExclusiveOpen } from '../../ui/useOneOpen.ts'
import { canSubmitStackJob, crashOrRecoverMachine } from './menus.ts'
import styles from './panes/panes.module.css'
import type { StackViewModel } from './picture/picture.ts'
import { STACK_VIEW_OPTIONS } from './switches.ts'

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
