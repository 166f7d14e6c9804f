import type { ReactElement } from 'react'
import { toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS } from '../../labs/catalog.ts'
import { type FormDefinition, type ProblemFieldTexts, readForm } from '../../problems/definition.ts'
import type { SystemDefinition } from '../../problems/system.ts'
import { readSystemFromForm } from '../../problems/systemTexts.ts'
import { readLastSystem } from '../../store/lastSystems.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { openExerciseAsRun } from '../../store/url/openExerciseAsRun.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { flushUrlState } from '../../ui/page/useUrlState.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { findRunOfSystem } from './askedSystem.ts'

interface Props {
  readonly topicId: string
  readonly system: SystemDefinition
  /** The form of the question on screen, which may use only some of the system's fields. */
  readonly definition: FormDefinition
  readonly typed: ProblemFieldTexts
  readonly className?: string
}

/** Leads from a problem with own values to Build your own, with the problem's system. */
export function PlayWithSystemButton({
  topicId,
  system,
  definition,
  typed,
  className,
}: Props): ReactElement | undefined {
  const build = findById(COURSE_TOPICS, topicId)?.build
  const texts = readSystemFromForm(system, definition, typed, readLastSystem(topicId))
  if (build === undefined || texts === undefined) return undefined
  const { value } = readForm(system, texts)

  async function play(name: string): Promise<void> {
    flushUrlState()
    const builtRun = findRunOfSystem(value)
    if (builtRun) return navigateToPath(builtRun)
    const start = await loadBuiltInScenario(name)
    if (!start.ok) return void showErrorNotice('Could not open Build your own', start.lines)
    const { title } = start.scenario
    await openExerciseAsRun(() => ({
      ...toScenarioDocument(system.applyToScenario(start.scenario, value)),
      title,
      basedOn: name,
    }))
  }

  return (
    <Button
      className={className}
      data-control
      data-aside
      disabled={value === undefined}
      onClick={() => void play(build)}
    >
      Play with it
    </Button>
  )
}
