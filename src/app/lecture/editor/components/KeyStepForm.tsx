import { Fragment } from 'react'
import { hasFigure, type StopFields } from '../../../../engine/lecture/lecture.ts'
import { isItemKind, isQuestionKind } from '../../../../engine/lecture/lectureKeyStep.ts'
import { LECTURE_LIMITS } from '../../../../engine/lecture/lectureSchema.ts'
import { SCENARIO_LIMITS } from '../../../../engine/scenario/schema.ts'
import { capitalize } from '../../../../engine/text/plural.ts'
import { type FigureToggle, TABLE_VIEW_TOGGLE } from '../../../../ui/stage/figureViews.tsx'
import { AssignmentItemFields } from '../../../assignments/teacher/AssignmentItemFields.tsx'
import type { AssignmentProblems } from '../../../assignments/teacher/useAssignmentProblems.ts'
import { editDraft, editKeyStep, useEditorTerms } from '../editorStore.ts'
import { updateDraftStop } from '../model/draftEdits.ts'
import { MAX_HEADLINE_LENGTH } from '../model/headlineMarkup.ts'
import type { DraftKeyStep, DraftLectureStop, DraftSection } from '../model/lectureDraft.ts'
import { hasEditableScreens } from '../model/newScreens.ts'
import type { LectureStopAnalysisState } from '../useLectureStopAnalysis.ts'
import styles from './EditorForm.module.css'
import {
  LectureEditorFieldGroup,
  LectureEditorSwitch,
  LectureEditorTextField,
  MoveAndRemoveButtons,
} from './FormControls.tsx'
import { HeadlineField } from './HeadlineField.tsx'
import { KeyStepAssertionList } from './KeyStepAssertionList.tsx'
import { KeyStepKindControl } from './KeyStepKindControl.tsx'
import { PracticeProblemFields } from './PracticeProblemFields.tsx'
import { QuestionFields } from './QuestionFields.tsx'
import { TaskFields } from './TaskFields.tsx'
import { TextBodyFields } from './TextBodyFields.tsx'

const PSEUDOCODE_SWITCH: FigureToggle = { name: 'pseudocode', label: 'Pseudocode', on: false }

interface Props extends LectureStopAnalysisState {
  readonly section: DraftSection
  readonly stop: DraftLectureStop
  readonly keyStep: DraftKeyStep
  /** Undefined unless the draft is an assignment. */
  readonly problems: AssignmentProblems | undefined
}

export function KeyStepForm({ section, stop, keyStep, problems, analysis, error }: Props) {
  const { id, kind, show, in_flight } = keyStep
  const terms = useEditorTerms()
  const editStop = (fields: Partial<StopFields>, typedField: string) =>
    editDraft((draft) => updateDraftStop(draft, stop.id, fields), { typedField })

  const switches = stop.scenario ? [PSEUDOCODE_SWITCH, ...(analysis?.toggles ?? []), TABLE_VIEW_TOGGLE] : []
  return (
    <>
      <div className={styles.heading}>
        <h2>
          {capitalize(terms.keyStep)} {stop.beats.indexOf(keyStep) + 1} of {stop.beats.length}
        </h2>
        <MoveAndRemoveButtons id={id} noun={terms.keyStep} />
      </div>
      {/* The key resets the state of the fields, such as the selected words, for each key step. */}
      <Fragment key={id}>
        <LectureEditorTextField
          label="Title"
          isPlain
          hint={`for the whole ${terms.stop}`}
          value={stop.title}
          maxLength={LECTURE_LIMITS.title}
          onType={(title, field) => editStop({ title }, field)}
        />
        {problems && isItemKind(kind, true) && <AssignmentItemFields keyStep={keyStep} problems={problems} />}
        {hasEditableScreens(stop) && (
          <KeyStepKindControl section={section} keyStep={keyStep} hasFigure={hasFigure(stop)} />
        )}
        <HeadlineField keyStep={keyStep} lab={analysis?.lab} />
        <FieldsOfKind stop={stop} keyStep={keyStep} analysis={analysis} />
        {hasEditableScreens(stop) &&
          (isQuestionKind(kind) || hasFigure(stop) ? (
            <details className={styles.group}>
              <summary>Text, code or image {hasFigure(stop) ? 'beside the figure' : 'for the question'}</summary>
              <TextBodyFields keyStep={keyStep} />
            </details>
          ) : (
            <TextBodyFields keyStep={keyStep} />
          ))}
        {(keyStep.question !== undefined || !(isItemKind(kind, false) || problems)) && (
          <LectureEditorTextField
            label="Question for the class"
            rows={2}
            value={keyStep.question}
            maxLength={MAX_HEADLINE_LENGTH}
            onType={(text, field) => editKeyStep(id, { question: text || undefined }, field)}
          />
        )}
        <LectureEditorTextField
          label={problems ? 'Your notes' : 'Speaker notes'}
          hint={problems ? 'never shown to students' : 'never projected'}
          rows={4}
          value={keyStep.notes}
          maxLength={SCENARIO_LIMITS.text}
          onType={(text, field) => editKeyStep(id, { notes: text || undefined }, field)}
        />
        {hasFigure(stop) && <KeyStepAssertionList keyStep={keyStep} analysis={analysis} error={error} />}
        {switches.length > 0 && (
          <LectureEditorFieldGroup title={`Show ${problems ? 'in' : 'on'} this ${terms.screen}`}>
            {switches.map(({ name, label, on }) => {
              const isOn = show?.[name] ?? on
              const toggle = () => editKeyStep(id, { show: { ...show, [name]: !isOn } })
              return <LectureEditorSwitch key={name} label={label} isOn={isOn} onToggle={toggle} />
            })}
            {(in_flight !== undefined || analysis?.keySteps.get(keyStep.at)?.hasMessage) && (
              <LectureEditorSwitch
                label="Message still in flight"
                isOn={in_flight === true}
                onToggle={() => editKeyStep(id, { in_flight: !in_flight })}
              />
            )}
          </LectureEditorFieldGroup>
        )}
      </Fragment>
      <details className={styles.group}>
        <summary>This {terms.stop} on the overview page</summary>
        <LectureEditorTextField
          label={`Question that the ${terms.stop} answers`}
          rows={2}
          value={stop.question}
          maxLength={LECTURE_LIMITS.title}
          onType={(text, field) => editStop({ question: text || undefined }, field)}
        />
        <LectureEditorTextField
          label="Your slides"
          isPlain
          hint="such as “slides 15 to 28”"
          value={stop.slides}
          maxLength={LECTURE_LIMITS.title}
          onType={(text, field) => editStop({ slides: text || undefined }, field)}
        />
      </details>
    </>
  )
}

function FieldsOfKind({ stop, keyStep, analysis }: Pick<Props, 'stop' | 'keyStep' | 'analysis'>) {
  switch (keyStep.kind) {
    case 'plain':
    case 'answer':
      return null
    case 'question':
      return <QuestionFields id={keyStep.id} question={keyStep} />
    case 'task':
      return <TaskFields keyStep={keyStep} task={keyStep.task} analysis={analysis} />
    case 'problem':
      return <PracticeProblemFields stop={stop} keyStep={keyStep} />
  }
}
