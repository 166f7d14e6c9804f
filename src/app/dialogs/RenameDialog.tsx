import type { FormEvent } from 'react'
import { useSession } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { createMaxLengthInputValidator } from '../../ui/controls/TextTooLongWarning.tsx'
import { keepInkThroughRename } from '../ink/inkLocation.ts'
import { renameScenario } from '../routing/newScenario.ts'
import { Dialog } from './Dialog.tsx'
import { useDialogs } from './dialogStore.ts'
import styles from './RenameDialog.module.css'

/** Asks the user for a new name for the open scenario. */
export function RenameDialog() {
  const title = useSession((session) => session.opened?.scenario.title)
  if (title === undefined) return null
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const name = new FormData(event.currentTarget).get('name')
    useDialogs.getState().close()
    if (typeof name === 'string' && name !== title) keepInkThroughRename(() => renameScenario(name))
  }
  return (
    <Dialog title="Rename this scenario">
      <form className={styles.form} onSubmit={submit}>
        <label>
          Name
          <input name="name" defaultValue={title} onInput={createMaxLengthInputValidator(120)} required />
        </label>
        <Button type="submit" weight="solid">
          Rename
        </Button>
      </form>
    </Dialog>
  )
}
