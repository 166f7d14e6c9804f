import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { KeysPart } from './KeysPart.tsx'
import { formatPlace, type Place, readPlace } from './place.ts'
import { QueriesPart } from './QueriesPart.tsx'

const read = (rest: string): Place => readPlace(rest).place

/**
 * The introduction to Chord: how keys are assigned to nodes (CS162 slides 8 to 10), and how a key's node is found
 * (slides 11 and 12).
 */
export function DirectoryPage({ urlState, saveUrlState }: PageProps) {
  const [place, setPlace] = useUrlState(urlState, saveUrlState, read, formatPlace)
  useUrlErrorNotice(urlState, readPlace)
  const onPart = (part: Place['part']) => setPlace((old) => ({ ...old, part }))
  return place.part === 'keys' ? (
    <KeysPart place={place.keys} onPlace={(keys) => setPlace((old) => ({ ...old, keys }))} onPart={onPart} />
  ) : (
    <QueriesPart
      place={place.queries}
      onPlace={(queries) => setPlace((old) => ({ ...old, queries }))}
      onPart={onPart}
    />
  )
}
