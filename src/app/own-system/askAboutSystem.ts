import { readForm } from '../../problems/definition.ts'
import { loadOwnValuesForm } from '../../problems/ownValuesForm.ts'
import { nameOwnValuesPage, OWN_VALUES_PAGES } from '../../problems/ownValuesPages.ts'
import { SYSTEM_LOADERS } from '../../problems/systems.ts'
import { passSystemToForm } from '../../problems/systemTexts.ts'
import { rememberSystem } from '../../store/lastSystems.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { navigateToPath, writePendingLink } from '../routing/openPath.ts'
import { rememberRunOfSystem } from './askedSystem.ts'
import { readSettledSystem } from './settledSystem.ts'

/** Leads from Build your own to the topic's problems, with the system as it is once it has settled. */
export async function askAboutSystem(topicId: string): Promise<void> {
  const page = OWN_VALUES_PAGES.find(({ topic }) => topic === topicId)
  const [system, form] = await Promise.all([SYSTEM_LOADERS[topicId]?.(), page && loadOwnValuesForm(page)])
  const settled = await readSettledSystem()
  if (!page || !system || !form || !settled) return
  const { scenario, end } = settled
  const texts = system.readScenario(system.applyFrame?.(scenario, end) ?? scenario)
  if (texts === undefined)
    return void showErrorNotice('Could not ask a question about this system', [
      'The form of the problems cannot describe this system. Undo your last changes, or make the system smaller.',
    ])
  rememberSystem(topicId, texts)
  writePendingLink()
  rememberRunOfSystem(readForm(system, texts).value)
  const questions = [page.defaultQuestion ?? [], Object.keys(page.questions)].flat()
  const typedFor = (question: string) => passSystemToForm(system, form.questionOf(question).definition, texts)
  const hasAnswer = (question: string) =>
    form.solve({ question, typed: typedFor(question), isTrying: false }).problem !== undefined
  const question = questions.find(hasAnswer) ?? (questions[0] as string)
  navigateToPath(`/${nameOwnValuesPage(page)}/${new URLSearchParams({ question, ...typedFor(question) })}`)
}
