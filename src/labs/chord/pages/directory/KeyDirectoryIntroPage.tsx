import {
  type DirectoryPageState,
  directoryPageUrlCodec,
} from '../../../../page-models/chord/directory/directoryState.ts'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { KeyPlacementSection } from './keys/KeyPlacementSection.tsx'
import { LookupMethodSection } from './queries/LookupMethodSection.tsx'

/**
 * The introduction to Chord: how keys are assigned to nodes (CS162 slides 8 to 10), and how a key's node is found
 * (slides 11 and 12).
 */
export function KeyDirectoryIntroPage(props: LabPageProps) {
  const [state, set] = usePageState(props, directoryPageUrlCodec)
  const onPart = (part: DirectoryPageState['part']) => set({ part })
  return state.part === 'keys' ? (
    <KeyPlacementSection state={state.keys} onState={(keys) => set({ keys })} onPart={onPart} />
  ) : (
    <LookupMethodSection state={state.queries} onState={(queries) => set({ queries })} onPart={onPart} />
  )
}
