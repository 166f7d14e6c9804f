// The header needs these titles in the initial bundle, so they are separate from the lecture stops.
export const LECTURE_1 = { id: 'lecture-1', title: 'Lecture 1', about: 'Quorums, Chord and Mesos' }
export const LECTURE_2 = { id: 'lecture-2', title: 'Lecture 2', about: 'Cloud computing, MapReduce and HDFS' }
