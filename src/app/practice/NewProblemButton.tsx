import { Button } from '../../ui/controls/Button.tsx'
import { navigateToPath } from '../routing/openPath.ts'
import { formatProblemPath } from './practiceRoute.ts'
import { chooseNewProblemSeed } from './practiceStore.ts'

interface Props {
  readonly typeId: string
  readonly openSeed?: number
  readonly weight?: 'solid' | 'quiet'
}

export function NewProblemButton({ typeId, openSeed, weight = 'solid' }: Props) {
  return (
    <Button
      weight={weight}
      onClick={() => navigateToPath(formatProblemPath(typeId, chooseNewProblemSeed(typeId, openSeed)))}
    >
      New problem
    </Button>
  )
}
