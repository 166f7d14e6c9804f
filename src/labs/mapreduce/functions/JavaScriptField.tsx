import { useEffect, useEffectEvent, useRef } from 'react'
import type { createJavaScriptEditor } from './codeEditor.ts'

interface JavaScriptFieldProps {
  label: string
  text: string
  open: typeof createJavaScriptEditor
  onChange(text: string): void
}

/** An editor field for one JavaScript function. Its content is replaced when the `text` prop changes from outside. */
export function JavaScriptField({ label, text, open, onChange }: JavaScriptFieldProps) {
  const host = useRef<HTMLDivElement>(null)
  const editor = useRef<ReturnType<typeof createJavaScriptEditor>>(undefined)
  const first = useEffectEvent(() => text)
  const changed = useEffectEvent(onChange)

  useEffect(() => {
    const element = host.current
    if (element === null) return
    const view = open(element, label, first(), (now) => changed(now))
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
  }, [open, label])

  useEffect(() => {
    const view = editor.current
    if (view === undefined || view.state.doc.toString() === text) return
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } })
  }, [text])

  return <div ref={host} />
}
