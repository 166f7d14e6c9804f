/** The text in each field of an `ActionForm`, by field name. */
export type ActionFormValues = Readonly<Record<string, string>>

/** A field of an `ActionForm`. All values are strings; the caller converts them to numbers. */
export type ActionFormField = { readonly name: string; readonly label: string; readonly initial: string } & (
  | { readonly kind: 'integer'; readonly min: number; readonly max: number }
  | { readonly kind: 'choice'; readonly options: readonly ActionFieldOption[] }
  /** `follows` computes this field's value from the other fields, until the user types into the field. */
  | {
      readonly kind: 'text'
      readonly hint?: string
      readonly follows?: (values: ActionFormValues) => string
      /** Returns a question for the user if the text is ambiguous. The form is submitted once the user has answered. */
      readonly ask?: (text: string) => QuestionAboutAmbiguousInput | undefined
    }
  /** Checkboxes. The value is the comma-separated list of the checked options. */
  | { readonly kind: 'set'; readonly options: readonly string[]; readonly hint?: string }
)

/** A question about the text in a field. The `value` of the chosen answer replaces that text. */
export interface QuestionAboutAmbiguousInput {
  readonly text: string
  readonly answers: readonly { readonly label: string; readonly value: string }[]
}

/** An option of a `choice` field: a value that is displayed as is, or a value with its display text. */
export type ActionFieldOption = string | { readonly value: string; readonly text: string }

export function textField(name: string, label: string, initial: string): ActionFormField {
  return { kind: 'text', name, label, initial }
}

export function integerField(
  name: string,
  label: string,
  range: readonly [min: number, max: number],
  initial: number,
): ActionFormField {
  return { kind: 'integer', name, label, min: range[0], max: range[1], initial: String(initial) }
}

/** A dropdown. It starts with `preferred` if that is one of the options, and otherwise with the first option. */
export function choiceField(
  name: string,
  label: string,
  options: readonly ActionFieldOption[],
  preferred?: unknown,
): ActionFormField {
  const values = options.map((option) => (typeof option === 'string' ? option : option.value))
  return {
    kind: 'choice',
    name,
    label,
    options,
    initial: values.find((value) => value === preferred) ?? values[0] ?? '',
  }
}

/** @param initial the checked options, separated by commas. */
export function checkboxesField(name: string, label: string, options: readonly string[], initial = '') {
  return { kind: 'set', name, label, options, initial } satisfies ActionFormField
}

/** Converts a form's values to the arguments of an action, in which integer fields are numbers. */
export function toActionArguments(
  fields: readonly ActionFormField[],
  values: ActionFormValues,
): Record<string, string | number | undefined> {
  return Object.fromEntries(
    fields.map(({ name, kind }) => [name, kind === 'integer' ? Number(values[name]) : values[name]]),
  )
}
