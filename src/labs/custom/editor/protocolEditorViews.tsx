import { Suspense, useEffect } from 'react'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { isRunPageOpen, setPresenterMode } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import type { LabCommand, LabViews } from '../../lab.ts'
import {
  protocolExampleNameOf,
  setProtocolEditorOpen,
  useIsProtocolEditorOpen,
  useProtocolExampleName,
} from './editorVisibility.ts'
import styles from './ProtocolEditor.module.css'

// The editor loads on demand, because most lessons never open it.
const LazyProtocolEditor = lazyComponent(async () => (await import('./ProtocolEditor.tsx')).ProtocolEditor)

function Panel() {
  const isOpen = useIsProtocolEditorOpen()
  const example = useProtocolExampleName()
  // When the user leaves a lesson, forget that its editor was open. This panel also unmounts in presenter mode, which
  // does not count as leaving.
  useEffect(
    () => () => {
      const hasLeft = !isRunPageOpen() || protocolExampleNameOf(getRunOfMainSession()) !== example
      if (hasLeft) setProtocolEditorOpen(undefined, example)
    },
    [example],
  )
  if (!isOpen) return null
  return (
    <section className={styles.editor} aria-label="Protocol editor" tabIndex={-1} data-protocol-editor>
      <Suspense fallback={<p className={styles.status}>Loading the editor…</p>}>
        <LazyProtocolEditor />
      </Suspense>
    </section>
  )
}

function openAndFocusEditor(): void {
  setProtocolEditorOpen(true)
  // Move the focus to the editor, because the button that opened the editor disappears.
  requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-protocol-editor]')?.focus())
}

function OpenButton() {
  if (useIsProtocolEditorOpen()) return null
  return (
    <Button className={styles.opener} onClick={openAndFocusEditor} data-open-editor>
      Edit the code
    </Button>
  )
}

export const PROTOCOL_EDITOR_COMPONENTS: NonNullable<LabViews['editor']> = { Panel, OpenButton }

export const EDIT_PROTOCOL_COMMAND: LabCommand = {
  id: 'edit-protocol',
  title: 'Edit the code',
  run() {
    setPresenterMode(false)
    openAndFocusEditor()
  },
  enabled: () => isRunPageOpen(),
}
