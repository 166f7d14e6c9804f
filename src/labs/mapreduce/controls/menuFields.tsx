import type { ReactNode } from 'react'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import type { BuiltInText } from '../textScenario.ts'
import { BUILT_IN_TEXTS } from '../textScenario.ts'
import styles from './Menus.module.css'

interface SelectWithHintProps<Value extends string> {
  label: string
  options: Readonly<Record<Value, { label: string; hint: string }>>
  value: Value
  onChange(value: Value): void
  /** Text to append to the hint. */
  children?: ReactNode
}

/** A drop-down list in a popup, followed by a hint that explains the selected option. */
export function SelectWithHint<Value extends string>({
  label,
  options,
  value,
  onChange,
  children,
}: SelectWithHintProps<Value>) {
  return (
    <>
      <label>
        <span>{label}</span>
        <select value={value} onChange={({ target }) => onChange(target.value as Value)}>
          {typedObjectKeys(options).map((option) => (
            <option key={option} value={option}>
              {options[option].label}
            </option>
          ))}
        </select>
      </label>
      <p className={styles.hint}>
        {options[value].hint}
        {children}
      </p>
    </>
  )
}

export function BuiltInTextPicker({ onChoose }: { onChoose(text: BuiltInText): void }) {
  return (
    <div className={styles.choices} role="group" aria-label="Built-in texts">
      {BUILT_IN_TEXTS.map((text) => (
        <Button key={text.path} onClick={() => onChoose(text)}>
          {text.title}
        </Button>
      ))}
    </div>
  )
}
