import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { LessonLink, LessonSuggestion } from '../../lesson.ts'
import { editConfigAndShowOutcome } from '../../showOutcome.ts'

const pathOf = (name: string) => `/mapreduce/mapreduce-${name}`

/** @param name the name of a built-in scenario, without the lab's prefix. */
export const mapReduceScenarioLink = (name: string, title: string): LessonLink => ({ title, path: pathOf(name) })

export const createMapReduceSuggestion = (question: string, label: string, name: string): LessonSuggestion => ({
  question,
  label,
  path: pathOf(name),
})

/** Creates a suggestion button that reruns the scenario with other settings and shows the end of the new run. */
export function createRerunButtonWithConfig(label: string, setting: string, change: Partial<MapReduceConfig>) {
  return { label, run: () => editConfigAndShowOutcome(setting, change) }
}
