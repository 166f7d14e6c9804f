import { type ComponentType, useEffect, useState } from 'react'
import type { LabCommand } from '../../labs/lab.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { Dialog } from '../dialogs/Dialog.tsx'
import { useDialogs } from '../dialogs/dialogStore.ts'
import styles from './CommandPalette.module.css'
import type { CommandPaletteListProps } from './CommandPaletteList.tsx'

interface CommandPaletteProps {
  /** The commands of the current lab. */
  commands: readonly LabCommand[] | undefined
}

/** The search for content and commands. Its list, its index and its libraries are loaded when it first opens. */
export function CommandPalette({ commands }: CommandPaletteProps) {
  const isOpen = useDialogs(({ open }) => open === 'palette')
  const { close } = useDialogs.getState()
  const [loaded, setLoaded] = useState<{ readonly List: ComponentType<CommandPaletteListProps> }>()
  // The user starts to type at once, and the first words must not be lost.
  const [typed, setTyped] = useState('')
  if (!isOpen && typed !== '') setTyped('')

  // Load the list without React.lazy. React.lazy would cache a failed load, so opening the search again would not retry.
  useEffect(() => {
    if (!isOpen || loaded !== undefined) return
    import('./CommandPaletteList.tsx').then(
      ({ CommandPaletteList }) => setLoaded({ List: CommandPaletteList }),
      () => {
        close()
        showLoadErrorNotice('the search')
      },
    )
  }, [isOpen, loaded, close])

  if (!isOpen) return null
  return (
    <Dialog title="Search" titleIsHidden className={styles.dialog}>
      {loaded === undefined ? (
        <div className={styles.field} aria-busy="true">
          <input
            ref={(input) => void setTimeout(() => input?.focus())}
            className={styles.input}
            aria-label="Search"
            placeholder="Loading the search…"
            value={typed}
            onChange={({ target }) => setTyped(target.value)}
          />
        </div>
      ) : (
        <loaded.List labCommands={commands} typed={typed} onType={setTyped} onDone={close} />
      )}
    </Dialog>
  )
}
