import type { EditorView } from '@codemirror/view'
import { useEffect, useEffectEvent, useRef } from 'react'
import { createJavaScriptEditor, markErrorLine } from './createJavaScriptEditor.ts'

export interface CodeEditorProps {
  /** The name of the field for screen readers. */
  readonly label: string
  readonly text: string
  /**
   * The error to mark. Each new object marks its line (the first is 1) and moves the cursor there, so keep the same
   * object between renders. The caller shows the error message.
   */
  readonly error?: { readonly line: number | null } | undefined
  /** Called for the user's edits, but not when the `text` prop changes. */
  onChange(text: string): void
}

/** The implementation of `CodeEditor`. Use that component, which loads this file on demand. */
export function CodeMirrorEditor({ label, text, error, onChange }: CodeEditorProps) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<EditorView>(undefined)
  const isReplacingText = useRef(false)
  const getText = useEffectEvent(() => text)
  const reportChange = useEffectEvent(onChange)

  useEffect(() => {
    const element = host.current
    if (element === null) return
    const view = createJavaScriptEditor(element, label, getText(), (edited) => {
      if (!isReplacingText.current) reportChange(edited)
    })
    editor.current = view
    // Outside the shadow root, key events do not appear to come from a text field, so the page would treat them as
    // shortcuts.
    const stopShortcuts = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') event.stopPropagation()
    }
    element.addEventListener('keydown', stopShortcuts)
    return () => {
      element.removeEventListener('keydown', stopShortcuts)
      view.destroy()
    }
  }, [label])

  useEffect(() => {
    const view = editor.current
    if (view === undefined || view.state.doc.toString() === text) return
    isReplacingText.current = true
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } })
    isReplacingText.current = false
  }, [text])

  useEffect(() => {
    if (editor.current !== undefined) markErrorLine(editor.current, error?.line ?? undefined)
  }, [error])

  return <div ref={host} />
}
