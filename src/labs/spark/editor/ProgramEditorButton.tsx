import { Suspense, useEffect, useState } from 'react'
import { create } from 'zustand'
import { pausePlayback } from '../../../store/player/player.ts'
import { useSession } from '../../../store/session/session.ts'
import { recordRunInBackground } from '../../../store/session/trialRun.ts'
import { canShowCodeEditor, useViewStore } from '../../../store/view.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import type { SparkRun } from '../typedRun.ts'
import { useSparkScenario } from '../typedRun.ts'
import { sparkProgramDraftStore } from './sparkProgramDraftStore.ts'

const LazyEditor = lazyComponent(async () => (await import('./ProgramEditorDialog.tsx')).ProgramEditorDialog)

/** Opens the editor for the program and its input files. */
export function ProgramEditorButton({ label }: { label: string }) {
  const scenario = useSparkScenario()
  // The editor belongs to one scenario, so it closes if a link or the Back button opens another.
  const [edited, setEdited] = useState<typeof scenario>()
  if (edited !== undefined && edited !== scenario) setEdited(undefined)
  const open = () => {
    pausePlayback()
    setEdited(scenario)
  }
  return (
    <>
      <Button aria-haspopup="dialog" onClick={open}>
        {label}
      </Button>
      <Suspense>{edited && <LazyEditor scenario={edited} onClose={() => setEdited(undefined)} />}</Suspense>
    </>
  )
}

/**
 * A store for opening the editor from other code. Set it to the source of the current program, and the editor opens and
 * shows the error in the user's draft of that program.
 */
export const useProgramToOpenInEditor = create<string | undefined>()(() => undefined)

const useDroppedFiles = create<readonly File[] | undefined>()(() => undefined)

/** Opens the editor of the current program, and loads a Python program and its input files into it. */
export function openFilesInProgramEditor(currentProgram: string, files: readonly File[]): void {
  useDroppedFiles.setState(files, true)
  useProgramToOpenInEditor.setState(currentProgram)
}

function closeRequestedEditor(): void {
  useProgramToOpenInEditor.setState(undefined)
  useDroppedFiles.setState(undefined)
}

/**
 * Opens the editor when `useProgramToOpenInEditor` is set. Also opens it when a scenario from a file or a link stops
 * because its program has an error.
 */
export function OnDemandProgramEditor() {
  const requested = useProgramToOpenInEditor()
  const droppedFiles = useDroppedFiles()
  const scenario = useSparkScenario()
  const stoppedScenario = useSession(({ opened, undoHistory }) =>
    opened && !opened.isRecording && !opened.recording.complete && undoHistory.entries.length === 0
      ? (opened as SparkRun).scenario
      : undefined,
  )
  const view = useViewStore()
  useEffect(() => {
    if (stoppedScenario?.lab !== 'spark' || !canShowCodeEditor(view.getState())) return
    const { program } = stoppedScenario.config
    const trial = new AbortController()
    // The run may have stopped because of a program error, the step limit or the user. To find out, run the scenario
    // again in the background. The promise is rejected only if the program has an error.
    recordRunInBackground(stoppedScenario, trial.signal).catch(() => {
      // If the program has a draft, the user has already begun to fix it, so the editor does not open by itself.
      if (sparkProgramDraftStore.read(program) === undefined) useProgramToOpenInEditor.setState(program)
    })
    return () => trial.abort()
  }, [stoppedScenario, view])
  if (scenario === undefined || scenario.config.program !== requested) return null
  return (
    <Suspense>
      <LazyEditor
        key={requested}
        scenario={scenario}
        checksOnOpen
        droppedFiles={droppedFiles}
        onClose={closeRequestedEditor}
      />
    </Suspense>
  )
}
