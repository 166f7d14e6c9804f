import type { ChordScenario } from '../../../protocols/chord/config.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { editChordScenario } from '../typedRun.ts'
import { MAX_CUSTOM_RING_ID_BITS, minRingIdentifierBits, resizeRingIdSpace } from './customRing.ts'

interface IdentifierBitsStepperProps {
  scenario: ChordScenario
  onChanged?: (bits: number) => void
}

/** Sets m, the number of bits in an identifier. */
export function IdentifierBitsStepper({ scenario, onChanged }: IdentifierBitsStepperProps) {
  return (
    <NumberStepper
      label="m"
      title="Number of bits in an identifier. Identifiers range from 0 to 2^m − 1."
      value={scenario.config.bits}
      min={minRingIdentifierBits(scenario)}
      max={MAX_CUSTOM_RING_ID_BITS}
      onChange={(bits) => {
        editChordScenario('m', (old) => resizeRingIdSpace(old, bits))
        onChanged?.(bits)
      }}
    />
  )
}
