// Passes a system between its own fields and a form that has only some of them.
import { filterRecord, isEmptyRecord } from '../engine/text/collections.ts'
import { type FormDefinition, fillFields, type ProblemFieldTexts } from './definition.ts'

/** Forms share a value by sharing the field's object. Two fields with the same name may mean different things. */
const selectShared = (system: FormDefinition, form: FormDefinition, texts: ProblemFieldTexts): ProblemFieldTexts =>
  filterRecord(texts, (name) => name in form.fields && form.fields[name] === system.fields[name])

/** Returns the texts that a system decides in a form, including those that follow from a field that the form lacks. */
export function passSystemToForm(
  system: FormDefinition,
  form: FormDefinition,
  texts: ProblemFieldTexts,
): ProblemFieldTexts {
  const shared = selectShared(system, form, texts)
  const lacking = filterRecord(texts, (name) => !(name in form.fields))
  const usual = fillFields(form, shared)
  return {
    ...filterRecord(fillFields(form, { ...lacking, ...shared }), (name, text) => text !== usual[name]),
    ...shared,
  }
}

/**
 * Returns the texts of the system that a form has, or undefined if it has no field of the system.
 * @param known supplies the fields that the form leaves open.
 */
export function readSystemFromForm(
  system: FormDefinition,
  form: FormDefinition,
  typed: ProblemFieldTexts,
  known: ProblemFieldTexts = {},
): ProblemFieldTexts | undefined {
  const texts = fillFields(form, typed)
  const shared = selectShared(system, form, texts)
  if (isEmptyRecord(shared)) return undefined
  return fillFields(system, { ...known, ...form.completeSystem?.(texts, fillFields(system, known)), ...shared })
}
