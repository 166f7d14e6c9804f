import { fillFields, ProblemFieldReader } from '../../src/problems/definition.ts'
import { type QuorumSystem, quorumSystem } from '../../src/problems/quorum/quorumSystem.ts'

/** Reads a query such as `n=3&w=2` as the form does, with proposals for the missing fields. */
export const quorumSystemOf = (query: string): QuorumSystem =>
  quorumSystem.parse(new ProblemFieldReader(fillFields(quorumSystem, Object.fromEntries(new URLSearchParams(query)))))
