# Debian's PyYAML belongs to Debian's Python.
add_test(NAME unit.GitOps.Kustomize
         COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/kustomize_test.py $<TARGET_FILE:kubectl-scalableapp>)
add_test(NAME unit.GitOps.Flux COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/flux)
add_test(NAME unit.GitOps.Policies COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/policies_test.py $<TARGET_FILE:kubectl-scalableapp>)
set_tests_properties(unit.GitOps.Kustomize unit.GitOps.Flux unit.GitOps.Policies
                     PROPERTIES LABELS unit SKIP_RETURN_CODE 77 TIMEOUT 600)
sa_label(may-skip unit.GitOps.Kustomize unit.GitOps.Flux)  # without micromamba
