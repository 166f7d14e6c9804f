import { type FormDefinition, fillFields, readForm } from './definition.ts'
import type { ScenarioDocument, SystemDefinition, SystemLesson } from './system.ts'

/** @param name the lesson's built-in scenario. */
export function createSystemLessonForm(
  name: string,
  system: SystemDefinition,
  lesson: SystemLesson,
): FormDefinition<ScenarioDocument> {
  return {
    fields: { ...system.fields, ...lesson.fields },
    help: system.help,
    propose(typed) {
      const texts = fillFields(system, typed)
      const { value } = readForm(system, texts)
      return value === undefined ? texts : { ...texts, ...lesson.propose(value) }
    },
    parse: (fields) => ({
      ...lesson.createScenario(system.parse(fields), fields),
      own_lesson: { name, values: fields.texts },
    }),
  }
}
