import { describe, expect, test } from 'vitest'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import type { Lesson } from '../../../src/labs/lesson.ts'
import { LABS } from '../../../src/labs/registry.ts'
import { isBuildScenarioName } from '../../../src/narration/story/finishedRun.ts'
import { publicScenario, publicText, validationErrors } from '../../support/scenarios.ts'

const MAX_SUMMARY_LENGTH = 200
const MAX_QUESTION_LENGTH = 110

const listed = await loadLabsWithContents(LABS)
const loaded = await Promise.all(listed.map(async (lab) => ({ ...lab, views: await lab.load() })))

/** Returns whether a path names the home page, a lab, or a built-in scenario or page of a lab. */
function resolves(path: string): boolean {
  if (path === '/') return true
  const [root, labId, name] = path.split('/')
  const lab = listed.find(({ id }) => id === labId)
  if (root !== '' || lab === undefined) return false
  const names = [lab.blankScenario, ...lab.scenarios.map((scenario) => scenario.name), ...lab.pages.map(({ id }) => id)]
  return name === undefined || names.includes(name)
}

const pathsOf = ({ suggestion, next }: Pick<Lesson, 'suggestion' | 'next'>) =>
  'path' in suggestion ? [suggestion.path, next.path] : [next.path]

describe.each(loaded)('$id', ({ scenarios, blankScenario, views }) => {
  const { byScenario = {}, fallback } = views.lessons ?? {}
  const lessons = Object.values(byScenario)

  test('the lab has lessons', () => {
    expect(lessons).not.toEqual([])
  })

  test('each built-in scenario except a challenge has a lesson, and each lesson has a scenario', {
    tags: ['slow'],
  }, () => {
    const names = scenarios.map(({ name }) => name)
    const needsLesson = (name: string) =>
      name !== blankScenario && !isBuildScenarioName(name) && publicScenario(name).goal === undefined
    expect(names.filter((name) => needsLesson(name) && !(name in byScenario))).toEqual([])
    expect(Object.keys(byScenario).filter((name) => name !== blankScenario && !names.includes(name))).toEqual([])
  })

  test('each suggestion and next topic leads to a scenario or page that exists', () => {
    expect([...lessons, fallback].flatMap(pathsOf).filter((path) => !resolves(path))).toEqual([])
  })

  test('each suggestion either opens a path or runs code', () => {
    const isComplete = ({ suggestion }: Lesson) => 'path' in suggestion !== (suggestion.run !== undefined)
    expect(Object.keys(byScenario).filter((name) => !isComplete(byScenario[name]))).toEqual([])
  })

  test('each suggested rerun is a valid scenario', { tags: ['slow'] }, () => {
    const errors = scenarios.flatMap(({ name }) => {
      const file = JSON.parse(publicText(name))
      return validationErrors({ ...file, config: { ...file.config, ...file.lesson?.suggestion?.rerun?.config } })
    })
    expect(errors).toEqual([])
  })

  test('the next topic is never the same scenario', () => {
    expect(Object.keys(byScenario).filter((name) => byScenario[name].next.path.endsWith(`/${name}`))).toEqual([])
  })

  test('summaries and questions fit the card', () => {
    const questions = [...lessons, fallback].map(({ suggestion }) => suggestion.question)
    expect(lessons.map(({ summary }) => summary).filter(({ length }) => length > MAX_SUMMARY_LENGTH)).toEqual([])
    expect(questions.filter(({ length }) => length > MAX_QUESTION_LENGTH)).toEqual([])
  })
})
