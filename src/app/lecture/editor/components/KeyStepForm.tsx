import { LECTURE_LIMITS } from '../../../../engine/lecture/lectureSchema.ts'
import type { ScenarioKeyStep } from '../../../../engine/scenario/scenario.ts'
import { SCENARIO_LIMITS } from '../../../../engine/scenario/schema.ts'
import { type FigureToggle, TABLE_VIEW_TOGGLE } from '../../../../ui/stage/ViewMenu.tsx'
import { editDraft } from '../editorStore.ts'
import { updateDraftKeyStep, updateDraftStop } from '../model/draftEdits.ts'
import { MAX_HEADLINE_LENGTH } from '../model/headlineMarkup.ts'
import type { DraftKeyStep, DraftLectureStop } from '../model/lectureDraft.ts'
import type { LectureStopAnalysisState } from '../useLectureStopAnalysis.ts'
import styles from './EditorForm.module.css'
import { LectureEditorSwitch, LectureEditorTextField, MoveAndRemoveButtons } from './FormControls.tsx'
import { HeadlineField } from './HeadlineField.tsx'
import { KeyStepAssertionList } from './KeyStepAssertionList.tsx'

const PSEUDOCODE_SWITCH: FigureToggle = { name: 'pseudocode', label: 'Pseudocode', on: false }

interface Props extends LectureStopAnalysisState {
  readonly stop: DraftLectureStop
  readonly keyStep: DraftKeyStep
}

export function KeyStepForm({ stop, keyStep, analysis, error }: Props) {
  const { id, show, in_flight } = keyStep
  const update = (fields: Partial<ScenarioKeyStep>) => editDraft((draft) => updateDraftKeyStep(draft, id, fields))
  const switches = stop.page === undefined ? [PSEUDOCODE_SWITCH, ...(analysis?.toggles ?? []), TABLE_VIEW_TOGGLE] : []
  return (
    <>
      <div className={styles.heading}>
        <h2>
          Key step {stop.beats.indexOf(keyStep) + 1} of {stop.beats.length}
        </h2>
        <MoveAndRemoveButtons id={id} noun="key step" />
      </div>
      <LectureEditorTextField
        label="Title"
        hint="for the whole stop"
        value={stop.title}
        maxLength={LECTURE_LIMITS.title}
        apply={(draft, title) => updateDraftStop(draft, stop.id, { title })}
      />
      <HeadlineField keyStep={keyStep} />
      <LectureEditorTextField
        label="Question for the class"
        rows={2}
        value={keyStep.question}
        maxLength={MAX_HEADLINE_LENGTH}
        apply={(draft, text) => updateDraftKeyStep(draft, id, { question: text || undefined })}
      />
      <LectureEditorTextField
        label="Speaker notes"
        hint="never projected"
        rows={4}
        value={keyStep.notes}
        maxLength={SCENARIO_LIMITS.text}
        apply={(draft, text) => updateDraftKeyStep(draft, id, { notes: text || undefined })}
      />
      <KeyStepAssertionList key={id} keyStep={keyStep} analysis={analysis} error={error} />
      {switches.length > 0 && (
        <fieldset className={styles.group}>
          <legend>Show on this screen</legend>
          {switches.map(({ name, label, on }) => {
            const isOn = show?.[name] ?? on
            const toggle = () => update({ show: { ...show, [name]: !isOn } })
            return <LectureEditorSwitch key={name} label={label} isOn={isOn} onToggle={toggle} />
          })}
          {(in_flight !== undefined || analysis?.keySteps.get(keyStep.at)?.hasMessage) && (
            <LectureEditorSwitch
              label="Message still in flight"
              isOn={in_flight === true}
              onToggle={() => update({ in_flight: !in_flight })}
            />
          )}
        </fieldset>
      )}
      <details className={styles.group}>
        <summary>This stop on the overview page</summary>
        <LectureEditorTextField
          label="Question that the stop answers"
          rows={2}
          value={stop.question}
          maxLength={LECTURE_LIMITS.title}
          apply={(draft, text) => updateDraftStop(draft, stop.id, { question: text || undefined })}
        />
        <LectureEditorTextField
          label="Your slides"
          hint="such as “slides 15 to 28”"
          value={stop.slides}
          maxLength={LECTURE_LIMITS.title}
          apply={(draft, text) => updateDraftStop(draft, stop.id, { slides: text || undefined })}
        />
      </details>
    </>
  )
}
