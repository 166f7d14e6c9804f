import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'

export const DIVIDE_AND_CONQUER_PHASES = { partition: 'Partition', compute: 'Compute', combine: 'Combine' } as const
export const DIVIDE_AND_CONQUER_WORKER_COUNTS: readonly number[] = [2, 3]
export const LETTER_CHOICES_FOR_COUNTING: readonly string[] = ['e', 'o', 's']

export interface DivideAndConquerSettings {
  /** The last phase that has finished. */
  readonly phase: keyof typeof DIVIDE_AND_CONQUER_PHASES
  readonly workers: number
  readonly letter: string
}

export const divideAndConquerUrlCodec = createUrlCodecFromFields<DivideAndConquerSettings>({
  phase: urlChoiceField(typedObjectKeys(DIVIDE_AND_CONQUER_PHASES), 'combine'),
  workers: urlChoiceField(DIVIDE_AND_CONQUER_WORKER_COUNTS, 3),
  letter: urlChoiceField(LETTER_CHOICES_FOR_COUNTING, 'e'),
})
