# By lesson, the mutants of its solution that pass, and why each is a right answer.
