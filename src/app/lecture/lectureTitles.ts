// The header needs the lecture titles at startup. They have their own file, so that the initial bundle does not include
// the lectures' contents.
export const LECTURE_1 = { id: 'lecture-1', title: 'Lecture 1', about: 'Quorums, Chord and Mesos' }
export const LECTURE_2 = { id: 'lecture-2', title: 'Lecture 2', about: 'Cloud computing, MapReduce and HDFS' }
