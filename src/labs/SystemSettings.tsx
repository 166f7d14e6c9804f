import { type KeyboardEvent, type ReactElement, useState } from 'react'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { haveSameJsonText } from '../engine/text/canonical.ts'
import { type FormFailure, type ProblemFieldTexts, readForm } from '../problems/definition.ts'
import type { SystemDefinition } from '../problems/system.ts'
import { SYSTEM_LOADERS } from '../problems/systems.ts'
import { rememberSystem } from '../store/lastSystems.ts'
import { editScenario } from '../store/session/editScenario.ts'
import { Button } from '../ui/controls/Button.tsx'
import { SecondarySettings } from '../ui/controls/SecondarySettings.tsx'
import styles from './SystemSettings.module.css'
import { findCourseTopicOfScenario } from './topics.ts'
import { ValuesForm } from './ValuesForm.tsx'

export type SettingsSystem<System> = Pick<
  SystemDefinition<System>,
  'fields' | 'help' | 'parse' | 'readScenario' | 'applyToScenario'
>

interface Props<System> {
  readonly system: SettingsSystem<System>
  readonly scenario: Scenario
  /** If given, the other fields are secondary settings. */
  readonly mainFields?: readonly string[]
  /** Replaces `applyToScenario`, for a lab that also adapts the run's actions to the system. */
  onApply?(system: System): void
}

/** The changes that have not been applied, and why they were refused. */
interface Draft {
  /** The system that the changes belong to. They are discarded when something else changes it. */
  readonly base: ProblemFieldTexts
  readonly typed: ProblemFieldTexts
  readonly failure: FormFailure
}

/** The fields of a run's system in Settings. A click runs the scenario again at once, and typed text after Enter. */
export function SystemSettings<System>({ mainFields, ...props }: Props<System>): ReactElement | undefined {
  const current = props.system.readScenario(props.scenario)
  if (current === undefined) return undefined
  const form = <Form {...props} current={current} />
  if (mainFields === undefined) return form
  return (
    <SecondarySettings except={<Form {...props} current={current} shownFields={mainFields} />}>
      {form}
    </SecondarySettings>
  )
}

function Form<System>({
  system,
  scenario,
  shownFields,
  current,
  onApply,
}: Omit<Props<System>, 'mainFields'> & { current: ProblemFieldTexts; shownFields?: readonly string[] }): ReactElement {
  const [draft, setDraft] = useState<Draft>()
  if (draft && !haveSameJsonText(draft.base, current)) setDraft(undefined)
  const { typed = {}, failure = {} } = draft ?? {}
  const fields = Object.entries(system.fields).filter(([name]) => shownFields?.includes(name) ?? true)

  function apply(changes: ProblemFieldTexts): void {
    const texts = { ...current, ...changes }
    const { value, ...error } = readForm(system, texts)
    setDraft(value === undefined ? { base: current, typed: changes, failure: error } : undefined)
    if (value === undefined || haveSameJsonText(texts, current)) return
    // One click in a lesson's settings must not replace the system that the user has typed elsewhere.
    if (draft) void rememberIfComplete(findCourseTopicOfScenario(scenario, undefined)?.id ?? '', texts)
    if (onApply) onApply(value)
    else editScenario('the system', (old) => system.applyToScenario(old, value))
  }

  function discardOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || draft === undefined) return
    // This press discards only the typed text, and does not close the settings.
    event.preventDefault()
    setDraft(undefined)
  }

  // In a field with several lines, Enter starts a new line.
  const needsButton = fields.some(([, { lines = 1 }]) => lines > 1)
  const help = needsButton ? system.help : `${system.help ?? ''} Press Enter to run what you typed.`.trim()
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the key presses come from the fields inside
    <div className={styles.settings} onKeyDown={discardOnEscape}>
      <ValuesForm
        definition={{ fields: Object.fromEntries(fields), help: shownFields ? undefined : help }}
        texts={{ ...current, ...typed }}
        failure={failure}
        onChange={(name, text, isTyped) => {
          const changes = { ...typed, [name]: text }
          // The error stays while the user types, so that the controls below do not move under the pointer.
          if (isTyped) setDraft({ base: current, typed: changes, failure })
          else apply(changes)
        }}
        onSubmit={() => apply(typed)}
      />
      {needsButton && <Button onClick={() => apply(typed)}>Apply</Button>}
    </div>
  )
}

/** Offers the system to the topic's other forms, unless only Settings can read it. */
async function rememberIfComplete(topicId: string, texts: ProblemFieldTexts): Promise<void> {
  const system = await SYSTEM_LOADERS[topicId]?.()
  if (system && readForm(system, texts).error === undefined) rememberSystem(topicId, texts)
}
