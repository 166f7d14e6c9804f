import { formatWithSeparators } from '../../engine/text/plural.ts'
import styles from './TextTooLongWarning.module.css'

/** Returns an error message if the text has more than `maxLength` characters, and otherwise undefined. */
function describeTooLongText({ length }: string, maxLength: number): string | undefined {
  if (length <= maxLength) return undefined
  return `Too long: ${formatWithSeparators(length)} characters, but the limit is ${formatWithSeparators(maxLength)}.`
}

/** Marks a field's text as too long. Use it instead of the attribute `maxLength`, which cuts pasted text silently. */
export function TextTooLongWarning({ text, maxLength }: { text: string; maxLength: number }) {
  const message = describeTooLongText(text, maxLength)
  if (message === undefined) return null
  return (
    <span className={styles.note} role="alert" data-too-long>
      {message}
    </span>
  )
}

/** Returns an input handler that makes the browser refuse to submit a form while the field's text is too long. */
export const createMaxLengthInputValidator =
  (maxLength: number) =>
  ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }): void => {
    input.setCustomValidity(describeTooLongText(input.value, maxLength) ?? '')
    if (input.validity.customError) input.reportValidity()
  }
