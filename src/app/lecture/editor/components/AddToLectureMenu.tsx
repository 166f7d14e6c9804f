import { ChevronDown, Plus } from 'lucide-react'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { LectureSectionWithOptionalIds, LectureStopWithOptionalId } from '../../../../engine/lecture/lectureIds.ts'
import { findOwnProblem } from '../../../../engine/lecture/lectureKeyStep.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import { addAssignmentSections } from '../../../assignments/teacher/assignmentDraft.ts'
import { ChooseItemsDialog } from '../../../assignments/teacher/ChooseItemsDialog.tsx'
import { OwnProblemDialog } from '../../../practice/own/OwnProblemDialog.tsx'
import { createStopOfProblem } from '../../../practice/own/problemStops.ts'
import { AppMenu, AppMenuItem, AppMenuSeparator } from '../../../shell/AppMenu.tsx'
import { choosePdfToImport } from '../draftCommands.ts'
import { listStopsByNearness } from '../draftSystems.ts'
import { addStopAfterSelection } from '../editorActions.ts'
import { editDraft, useLectureEditor } from '../editorStore.ts'
import { NEW_LECTURE_SECTION } from '../model/addStop.ts'
import { insertDraftSection } from '../model/draftEdits.ts'
import { createDraftSection, type DraftItemId } from '../model/lectureDraft.ts'
import { NEW_PRACTICE_STOP, NEW_QUESTION_STOP, NEW_TEXT_STOP } from '../model/newScreens.ts'
import { AddLectureStopDialog } from './AddLectureStopDialog.tsx'

/** The problems of one sheet often share their values, so a new problem starts with those of the last one. */
function findLastOwnProblem() {
  const { draft, selected } = useLectureEditor.getState()
  return (draft ? listStopsByNearness(draft, selected) : []).flatMap(({ practice: typeId, beats }) => {
    const own = findOwnProblem(beats[0])
    return typeId && own ? [{ typeId, own }] : []
  })[0]
}

export function AddToLectureMenu({
  selected,
  isAssignment,
}: {
  selected: DraftItemId | undefined
  isAssignment: boolean
}) {
  /** The search text with which the dialog opens. Undefined while the dialog is closed. */
  const [query, setQuery] = useState<string>()
  const [isChoosingItems, setIsChoosingItems] = useState(false)
  const [isWritingProblem, setIsWritingProblem] = useState(false)
  const trigger = useRef<HTMLButtonElement>(null)
  const needsHeadline = useRef(false)
  const addSection = () => {
    const section = createDraftSection(NEW_LECTURE_SECTION)
    const options = { select: section.id, announcement: 'Added a section.' }
    editDraft((draft) => insertDraftSection(draft, section, selected), options)
  }
  const addStop = (stop: LectureStopWithOptionalId) => () => {
    addStopAfterSelection(stop)
    needsHeadline.current = true
  }
  const focusHeadlineOfNewStop = (event: Event) => {
    if (!needsHeadline.current) return
    needsHeadline.current = false
    event.preventDefault()
    // A quick user may already have chosen a field.
    if (document.activeElement === document.body) document.querySelector<HTMLElement>('[data-headline]')?.focus()
  }
  const closeDialog = () => {
    // The menu item that opened the dialog no longer exists, so the dialog cannot return the focus to it.
    flushSync(() => {
      setQuery(undefined)
      setIsChoosingItems(false)
      setIsWritingProblem(false)
    })
    trigger.current?.focus()
  }
  const addItems = (sections: readonly LectureSectionWithOptionalIds[]) => {
    editDraft((draft) => addAssignmentSections(draft, sections), { announcement: 'Added the items.' })
    closeDialog()
  }
  return (
    <>
      <AppMenu
        trigger={
          <Button ref={trigger}>
            <Plus size={18} />
            Add
            <ChevronDown size={15} />
          </Button>
        }
        align="end"
        onCloseAutoFocus={focusHeadlineOfNewStop}
      >
        {isAssignment && (
          <AppMenuItem hint="Problems, questions and tasks by topic" onSelect={() => setIsChoosingItems(true)}>
            Prepared items…
          </AppMenuItem>
        )}
        <AppMenuItem hint="A built-in lesson or page" onSelect={() => setQuery('')}>
          {isAssignment ? 'Run or page…' : 'Stop…'}
        </AppMenuItem>
        <AppMenuItem onSelect={addStop(NEW_TEXT_STOP)}>{isAssignment ? 'Text' : 'Text screen'}</AppMenuItem>
        <AppMenuItem hint="Choices, a number, a list or a written answer" onSelect={addStop(NEW_QUESTION_STOP)}>
          Question
        </AppMenuItem>
        <AppMenuItem onSelect={addStop(NEW_PRACTICE_STOP)}>Practice problem</AppMenuItem>
        <AppMenuItem
          hint={
            isAssignment ? 'The simulator supplies the answer key' : 'A solution, a run or a question with your numbers'
          }
          onSelect={() => setIsWritingProblem(true)}
        >
          Problem with your own values…
        </AppMenuItem>
        {!isAssignment && <AppMenuItem onSelect={() => setQuery('Live system:')}>Live system…</AppMenuItem>}
        {!isAssignment && <AppMenuItem onSelect={choosePdfToImport}>Pages of a PDF…</AppMenuItem>}
        <AppMenuSeparator />
        <AppMenuItem
          hint={isAssignment ? 'A group of items' : 'A group of stops with a title screen'}
          onSelect={addSection}
        >
          Section
        </AppMenuItem>
      </AppMenu>
      {isChoosingItems && <ChooseItemsDialog isNew={false} onChoose={addItems} onClose={closeDialog} />}
      {isWritingProblem && (
        <OwnProblemDialog
          initial={findLastOwnProblem()}
          uses={isAssignment ? ['question'] : ['solution', 'run', 'question']}
          onSave={async (problem) => addStopAfterSelection(await createStopOfProblem(problem))}
          onClose={closeDialog}
        />
      )}
      {query !== undefined && <AddLectureStopDialog initialQuery={query} onClose={closeDialog} />}
    </>
  )
}
