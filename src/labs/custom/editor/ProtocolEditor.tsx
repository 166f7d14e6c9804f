import { useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { useLoadedRun } from '../../../store/session/session.ts'
import { CodeEditor } from '../../../ui/code-editor/CodeEditor.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { userManualUrl } from '../../../ui/manualUrl.ts'
import { usePageBox } from '../../../ui/page/pageBox.ts'
import { ProtocolExamplesMenu, ProtocolFileMenu, RestoreProtocolDraftBanner } from './draftAndFileControls.tsx'
import { useProtocolEditorState } from './editorState.ts'
import { editProtocolText, hasRunStoppedEarly, syncEditorWithRun, watchDraftChangesInOtherTabs } from './editorStore.ts'
import { protocolExampleNameOf, protocolSourceOf, setProtocolEditorOpen } from './editorVisibility.ts'
import styles from './ProtocolEditor.module.css'
import { ProtocolEditorStatus } from './ProtocolEditorStatus.tsx'
import { ProtocolInvariantBar } from './ProtocolInvariantBar.tsx'
import { findHandlerHighlightForLastStep } from './runningCode.ts'

function closeEditor(): void {
  setProtocolEditorOpen(false)
  requestAnimationFrame(() => document.querySelector<HTMLElement>('[data-open-editor]')?.focus())
}

/** The content of the editor's panel. */
export function ProtocolEditor() {
  const opened = useLoadedRun()
  const example = protocolExampleNameOf(opened)
  const source = opened && protocolSourceOf(opened.scenario)
  const stoppedRecording = opened && hasRunStoppedEarly(opened) ? opened.recording : undefined
  // biome-ignore lint/correctness/useExhaustiveDependencies: the function reads these values from the session
  useLayoutEffect(syncEditorWithRun, [example, source, stoppedRecording])
  useEffect(watchDraftChangesInOtherTabs, [])
  const { text, error, example: shownExample } = useProtocolEditorState()
  const [jump, setJump] = useState<{ to: unknown }>()
  const [jumpTarget, setJumpTarget] = useState<{ line: number }>()
  const errorMark = useMemo(
    () => error && { line: error.line, inlineMessage: error.reason, keepsCursor: jump?.to !== error },
    [error, jump],
  )
  // Mark the running code only if the editor shows exactly the run's code. After an edit, the line numbers may differ.
  const frame = text === source ? opened?.frame : undefined
  const running = useMemo(() => frame && findHandlerHighlightForLastStep(frame), [frame])
  const coversFigure = usePageBox(({ width }) => width < 600)
  if (opened === undefined || shownExample === undefined) return null
  return (
    <>
      <div className={styles.toolbar}>
        <ProtocolExamplesMenu opened={opened} />
        <ProtocolFileMenu opened={opened} />
        <a href={userManualUrl('own-protocols')} target="_blank" rel="noreferrer">
          API reference
        </a>
        <Button onClick={closeEditor} data-close-editor>
          {coversFigure ? 'Show figure' : 'Close editor'}
        </Button>
      </div>
      <RestoreProtocolDraftBanner opened={opened} />
      <div className={styles.code}>
        {/* The key gives each example its own undo history. */}
        <CodeEditor
          key={shownExample}
          label="Code of the protocol"
          text={text}
          error={errorMark}
          running={running}
          jumpTarget={jumpTarget}
          fillsParent
          onChange={editProtocolText}
        />
      </div>
      <ProtocolEditorStatus
        opened={opened}
        onShowError={() => setJump({ to: error })}
        onShowLine={(line) => setJumpTarget({ line })}
      />
      <ProtocolInvariantBar opened={opened} />
    </>
  )
}
