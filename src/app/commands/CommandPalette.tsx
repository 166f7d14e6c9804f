import { type ComponentType, useEffect, useState } from 'react'
import type { Lab, LabCommand, LabWithContents } from '../../labs/lab.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { Dialog } from '../dialogs/Dialog.tsx'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { loadLabsWithContents } from '../shell/labLoaders.ts'
import styles from './CommandPalette.module.css'
import type { CommandPaletteListProps } from './CommandPaletteList.tsx'

interface Loaded {
  readonly List: ComponentType<CommandPaletteListProps>
  readonly listed: readonly LabWithContents[]
}

interface CommandPaletteProps {
  labs: readonly Lab[]
  /** The commands of the current lab. */
  commands: readonly LabCommand[] | undefined
}

/** The command palette. Its list and the cmdk library are loaded when it first opens. */
export function CommandPalette({ labs, commands }: CommandPaletteProps) {
  const isOpen = useDialogs(({ open }) => open === 'palette')
  const { close } = useDialogs.getState()
  const [loaded, setLoaded] = useState<Loaded>()

  // Load the list without React.lazy. React.lazy would cache a failed load, so opening the palette again would not
  // retry.
  useEffect(() => {
    if (!isOpen || loaded !== undefined) return
    Promise.all([import('./CommandPaletteList.tsx'), loadLabsWithContents(labs)]).then(
      ([{ CommandPaletteList }, listed]) => setLoaded({ List: CommandPaletteList, listed }),
      () => {
        close()
        showErrorNotice('Could not load the list of commands', [
          'Check your connection, then reload the page. Keyboard shortcuts still work.',
        ])
      },
    )
  }, [isOpen, loaded, labs, close])

  if (!isOpen) return null
  return (
    <Dialog title="Commands" titleIsHidden className={styles.dialog}>
      {loaded !== undefined && <loaded.List labs={loaded.listed} labCommands={commands} onDone={close} />}
    </Dialog>
  )
}
