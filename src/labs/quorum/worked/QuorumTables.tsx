import type { ReactElement } from 'react'
import type { QuorumWorkedTables } from '../../../problems/quorum/workedTables.ts'
import type { WorkedTablesProps } from '../../lab.ts'
import { AvailabilityTables } from './AvailabilityTables.tsx'
import { LegalPairsTables } from './LegalPairsTables.tsx'
import { RequestsTable } from './RequestsTable.tsx'

export function WorkedQuorumTables({ tables, onChange }: WorkedTablesProps<QuorumWorkedTables>): ReactElement {
  if (tables.kind === 'pairs')
    return <LegalPairsTables {...tables} onChoose={({ w, r }) => onChange({ w: String(w), r: String(r) })} />
  return tables.kind === 'availability' ? <AvailabilityTables {...tables} /> : <RequestsTable {...tables} />
}
