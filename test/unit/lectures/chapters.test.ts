import { describe, expect, test } from 'vitest'
import { withChallengeDefaults } from '../../../src/engine/lecture/task.ts'
import { valueAtResultPath } from '../../../src/engine/run/resultSnapshot.ts'
import { CHAPTER_IDS, publicLecture } from '../../support/lectures.ts'
import { publicText } from '../../support/scenarios.ts'

// The command `lecture` evaluates the checks and the solutions (see test/unit/cli/lecture.test.ts).
describe.each(CHAPTER_IDS)('%s', async (id) => {
  const { sections } = await publicLecture(id)
  const stops = sections.flatMap((section) => section.stops)
  const screens = stops.flatMap((stop) => stop.beats.map((keyStep) => ({ ...keyStep, stop })))

  test('every screen with a figure has a check', () => {
    const unchecked = screens.filter(({ stop, check }) => (stop.scenario ?? stop.page) && check.length === 0)
    expect(unchecked.map(({ claim }) => claim)).toEqual([])
  })

  test('every question has one correct choice, and a checked screen shows its answer', () => {
    const questions = screens.flatMap(({ claim, choices }, i) =>
      choices ? { claim, choices, next: screens[i + 1] } : [],
    )
    expect(questions.length).toBeGreaterThanOrEqual(4)
    for (const { claim, choices, next } of questions) {
      expect(
        choices.filter(({ correct }) => correct),
        claim,
      ).toHaveLength(1)
      expect(next.kind === 'answer' && next.check.length > 0, claim).toBe(true)
    }
  })

  test('every task has a hint and a solution', () => {
    const tasks = screens.filter(({ task }) => task)
    expect(tasks.length).toBeGreaterThanOrEqual(2)
    for (const { claim, task, stop } of tasks) {
      const scenario = typeof stop.scenario === 'string' ? JSON.parse(publicText(stop.scenario)) : stop.scenario
      const { hints = [], solution } = withChallengeDefaults(task, scenario)
      expect(hints.length > 0 && solution !== undefined, claim).toBe(true)
    }
  })

  test('the values of a task’s setting have the type of the field that they replace', () => {
    const mismatched = screens.flatMap(({ task, stop }) =>
      (task?.settings ?? []).filter(({ name, values }) =>
        values.some(
          (value) =>
            Array.isArray(value) !== Array.isArray(valueAtResultPath(Object(stop.scenario).config, name.split('.'))),
        ),
      ),
    )
    expect(mismatched.map(({ name }) => name)).toEqual([])
  })

  test('stored progress can tell all stops and all questions apart', () => {
    const names = [
      ...sections.flatMap((section) => section.stops.map(({ title }) => `${section.title}/${title}`)),
      ...screens.filter(({ choices }) => choices).map(({ claim }) => claim),
    ]
    expect([...new Set(names)]).toEqual(names)
  })
})
