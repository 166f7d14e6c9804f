import { Suspense } from 'react'
import { lazyComponent } from '../lazyComponent.ts'
import type { CodeEditorProps } from './CodeMirrorEditor.tsx'

// Loaded on demand, because CodeMirror is larger than most labs.
const LazyEditor = lazyComponent(async () => (await import('./CodeMirrorEditor.tsx')).CodeMirrorEditor)

/** A field for JavaScript code, with line numbers and syntax colors. It can mark the line of an error. */
export function CodeEditor(props: CodeEditorProps) {
  return (
    <Suspense fallback={<p>Loading the editor…</p>}>
      <LazyEditor {...props} />
    </Suspense>
  )
}
