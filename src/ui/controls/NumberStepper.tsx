import type { PlusMinusNumberControlProps } from './MinusAndPlusButtons.tsx'
import { MinusAndPlusButtons } from './MinusAndPlusButtons.tsx'
import styles from './NumberStepper.module.css'

interface NumberStepperProps extends PlusMinusNumberControlProps {
  title: string
}

/** An input for a small integer parameter, with a minus and a plus button. */
export function NumberStepper({ title, ...props }: NumberStepperProps) {
  return (
    <fieldset className={styles.parameter} title={title}>
      <legend className="visually-hidden">{title}</legend>
      <span aria-hidden="true">{props.label}</span>
      <span className={styles.stepper}>
        <MinusAndPlusButtons {...props}>
          <output>{props.value}</output>
        </MinusAndPlusButtons>
      </span>
    </fieldset>
  )
}
