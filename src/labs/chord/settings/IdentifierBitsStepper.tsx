import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { MAX_CUSTOM_RING_BITS, minRingIdentifierBits, resizeRingIdSpace } from './customRing.ts'

interface IdentifierBitsStepperProps {
  scenario: Scenario
  onChanged?: (bits: number) => void
}

/** Sets m, the number of bits in an identifier. */
export function IdentifierBitsStepper({ scenario, onChanged }: IdentifierBitsStepperProps) {
  return (
    <NumberStepper
      label="m"
      title="Number of bits in an identifier. Identifiers range from 0 to 2^m − 1."
      value={(scenario.config as ChordConfig).bits}
      min={minRingIdentifierBits(scenario)}
      max={MAX_CUSTOM_RING_BITS}
      onChange={(bits) => {
        editScenario('m', (old) => resizeRingIdSpace(old, bits))
        onChanged?.(bits)
      }}
    />
  )
}
