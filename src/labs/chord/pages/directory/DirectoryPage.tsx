import { useUrlErrorNotice } from '../../../../ui/page/useUrlErrorNotice.ts'
import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { type DirectoryPageState, formatDirectoryState, parseDirectoryState } from './directoryState.ts'
import { KeyPlacementSection } from './keys/KeyPlacementSection.tsx'
import { LookupDesignSection } from './queries/LookupDesignSection.tsx'

const parseState = (rest: string): DirectoryPageState => parseDirectoryState(rest).place

/**
 * The introduction to Chord: how keys are assigned to nodes (CS162 slides 8 to 10), and how a key's node is found
 * (slides 11 and 12).
 */
export function DirectoryPage({ urlState, saveUrlState }: LabPageProps) {
  const [state, setState] = useUrlState(urlState, saveUrlState, parseState, formatDirectoryState)
  useUrlErrorNotice(urlState, parseDirectoryState)
  const onPart = (part: DirectoryPageState['part']) => setState((old) => ({ ...old, part }))
  return state.part === 'keys' ? (
    <KeyPlacementSection place={state.keys} onPlace={(keys) => setState((old) => ({ ...old, keys }))} onPart={onPart} />
  ) : (
    <LookupDesignSection
      place={state.queries}
      onPlace={(queries) => setState((old) => ({ ...old, queries }))}
      onPart={onPart}
    />
  )
}
