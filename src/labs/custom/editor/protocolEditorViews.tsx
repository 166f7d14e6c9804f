import { Code } from 'lucide-react'
import { lazy, Suspense, useEffect } from 'react'
import { mainSession, useSession } from '../../../store/session/session.ts'
import { mainView } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { LabCommand, LabViews } from '../../lab.ts'
import { exampleNameOf, setProtocolEditorOpen, useIsProtocolEditorOpen } from './editorVisibility.ts'
import styles from './ProtocolEditor.module.css'

// A lesson does not need this code until the user opens the editor.
const LazyProtocolEditor = lazy(async () => ({ default: (await import('./ProtocolEditor.tsx')).ProtocolEditor }))

function Panel() {
  const isOpen = useIsProtocolEditorOpen()
  const example = useSession(({ opened }) => exampleNameOf(opened))
  // After the user leaves a lesson, it opens without the editor again. Presenter mode only hides the editor.
  useEffect(
    () => () => {
      const hasLeft = mainView.getState().page !== undefined || exampleNameOf(mainSession.getState().opened) !== example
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
  // The button that had the focus disappears.
  requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-protocol-editor]')?.focus())
}

function OpenButton() {
  if (useIsProtocolEditorOpen()) return null
  return (
    <div className={styles.opener} data-control>
      <Button onClick={openAndFocusEditor} aria-label="Edit the code" data-open-editor>
        <Code size={15} aria-hidden="true" />
        <span>
          Edit<span className={styles.wideOnly}> the code</span>
        </span>
      </Button>
    </div>
  )
}

export const PROTOCOL_EDITOR_VIEWS: NonNullable<LabViews['editor']> = { Panel, OpenButton }

export const EDIT_PROTOCOL_COMMAND: LabCommand = {
  id: 'edit-protocol',
  title: 'Edit the code',
  run() {
    mainView.getState().present(false)
    openAndFocusEditor()
  },
  enabled: () => mainView.getState().page === undefined,
}
