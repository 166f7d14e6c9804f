import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import type { CustomScenario } from '../../../protocols/custom/state.ts'
import { createPersistOptions } from '../../../store/drafts/persistOptions.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import { builtInScenarioNameOf, type SessionSnapshot } from '../../../store/session/openRun.ts'
import { getRunOfMainSession, useSession } from '../../../store/session/session.ts'
import { canShowCodeEditor, useView } from '../../../store/view.ts'
import { customProtocolLabContents } from '../contents.ts'
import { useProtocolEditorState } from './editorState.ts'

export const protocolSourceOf = (scenarioOrFrame: { readonly config: unknown }): string =>
  (scenarioOrFrame as CustomScenario).config.source

/** Returns the name of the built-in scenario that a run comes from, or '' if there is none. */
export const protocolExampleNameOf = (run: SessionSnapshot | undefined): string =>
  (run && builtInScenarioNameOf(run)) ?? ''

export const useProtocolExampleName = (): string => useSession(({ opened }) => protocolExampleNameOf(opened))

/** Returns the unedited code of the example that a run comes from. */
export function uneditedExampleCodeOf(run: SessionSnapshot): string | undefined {
  const example = getCachedBuiltInScenario(builtInScenarioNameOf(run))
  return example?.lab === run.scenario.lab ? protocolSourceOf(example) : undefined
}

/** For each example, whether the user has opened or closed the editor. These choices survive a reload. */
const useEditorChoices = create<{ readonly isOpen: Readonly<Record<string, boolean | undefined>> }>()(
  persist(
    () => ({ isOpen: {} }),
    createPersistOptions('protocolEditor', () => sessionStorage),
  ),
)

/** Opens or closes the editor for an example. Pass undefined to forget the user's choice. */
export function setProtocolEditorOpen(
  isOpen: boolean | undefined,
  example = protocolExampleNameOf(getRunOfMainSession()),
): void {
  if (useEditorChoices.getState().isOpen[example] === isOpen) return
  useEditorChoices.setState((choices) => ({ isOpen: { ...choices.isOpen, [example]: isOpen } }))
}

/** By default, the editor is closed in a lesson, and open for the blank protocol and for the user's own code. */
export function useIsProtocolEditorOpen(): boolean {
  const example = useProtocolExampleName()
  const isOwnCode = useSession(
    ({ opened }) => opened !== undefined && protocolSourceOf(opened.scenario) !== uneditedExampleCodeOf(opened),
  )
  // Any scenario with key steps counts as a lesson, such as a practice problem or an instructor's file.
  const isOtherLesson = useSession(({ opened }) => example === '' && opened?.scenario.beats !== undefined)
  const isOpenByDefault = (isOwnCode && !isOtherLesson) || example === customProtocolLabContents.blankScenario
  return useEditorChoices(({ isOpen }) => isOpen[example]) ?? isOpenByDefault
}

/** Whether the user has edited the code and that edit has not run yet. The editor may be open or closed. */
export function useHasEditThatHasNotRun(): boolean {
  const example = useProtocolExampleName()
  const source = useSession(({ opened }) => opened && protocolSourceOf(opened.scenario))
  return useProtocolEditorState(
    (editor) => editor.example === example && editor.runSource === source && editor.text !== source,
  )
}

/**
 * Whether the visible editor shows edits that have not run. The page then hides the run's verdicts, because they would
 * seem to be about the edited code.
 */
export function useEditorShowsCodeNotYetRun(): boolean {
  const [hasUnrunEdit, isOpen] = [useHasEditThatHasNotRun(), useIsProtocolEditorOpen()]
  return useView(canShowCodeEditor) && isOpen && hasUnrunEdit
}
