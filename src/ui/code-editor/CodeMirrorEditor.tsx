import { javascript } from '@codemirror/lang-javascript'
import type { Extension } from '@codemirror/state'
import { EditorView } from '@codemirror/view'
import { useEffect, useEffectEvent, useRef } from 'react'
import { flushSync } from 'react-dom'
import { createCodeEditorView } from './createCodeEditorView.ts'
import {
  type CodeErrorHighlight,
  markErrorLine,
  markRunningFunction,
  type RunningFunctionHighlight,
} from './lineMarks.ts'

export interface CodeEditorProps {
  /** The name of the field for screen readers. */
  readonly label: string
  readonly text: string
  /** The error to mark in the code. Pass the same object on every render, because a new object may move the cursor. */
  readonly error?: CodeErrorHighlight
  readonly running?: RunningFunctionHighlight
  /** Whenever this is a new object, the editor gets the focus and its cursor moves to `line`. The first line is 1. */
  readonly jumpTarget?: { readonly line: number }
  /** Whether the editor has the height of its parent and scrolls. By default, it grows with the text. */
  readonly fillsParent?: boolean
  /** Called for the user's edits, but not when the `text` prop changes. */
  onChange(text: string): void
}

const JAVASCRIPT_SYNTAX = javascript()

/** The implementation of `CodeEditor`. Use that component, which loads this file on demand. */
export function CodeMirrorEditor({
  label,
  text,
  error,
  running,
  jumpTarget,
  fillsParent = false,
  syntax = JAVASCRIPT_SYNTAX,
  onChange,
}: CodeEditorProps & { readonly syntax?: Extension }) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<EditorView>(undefined)
  const isReplacingText = useRef(false)
  const getText = useEffectEvent(() => text)
  const reportChange = useEffectEvent(onChange)

  useEffect(() => {
    const element = host.current
    if (element === null) return
    const view = createCodeEditorView(element, { label, text: getText(), fillsParent, syntax }, (edited) => {
      // CodeMirror reports most edits outside an input event. On a busy page, React would render such an edit late, and
      // a click on Run would use the code before it.
      if (!isReplacingText.current) flushSync(() => reportChange(edited))
    })
    editor.current = view
    // Keep key events from reaching the page. The editor is in a shadow root, so the page cannot see that they come
    // from a text field and would treat them as keyboard shortcuts.
    const stopShortcuts = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') event.stopPropagation()
    }
    element.addEventListener('keydown', stopShortcuts)
    return () => {
      element.removeEventListener('keydown', stopShortcuts)
      view.destroy()
    }
  }, [label, fillsParent, syntax])

  useEffect(() => {
    const view = editor.current
    if (view === undefined || view.state.doc.toString() === text) return
    isReplacingText.current = true
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } })
    isReplacingText.current = false
  }, [text])

  useEffect(() => {
    if (editor.current !== undefined) markErrorLine(editor.current, error)
  }, [error])

  useEffect(() => {
    if (editor.current !== undefined) markRunningFunction(editor.current, running)
  }, [running])

  useEffect(() => {
    const view = editor.current
    if (view === undefined || jumpTarget === undefined) return
    const { from } = view.state.doc.line(Math.min(jumpTarget.line, view.state.doc.lines))
    view.focus()
    view.dispatch({ selection: { anchor: from }, effects: EditorView.scrollIntoView(from, { y: 'center' }) })
  }, [jumpTarget])

  return <div ref={host} />
}
